title: Images and runtimes
subjects:
- title: Between kubelet and runtime
  terms:
    CRI:
    abstraction:
    gRPC:
    modular runtimes: [runtimes modular]
    support for several runtimes: [supports several]
  lessons: [images-and-runtimes]
  exercises: [kubelet-start]
  engine: [node/kubelet, node/container-runtime]
- title: What a runtime does
  terms:
    container runtime:
    pulls images:
    starts and stops containers:
    isolated environment: [isolated from the others]
  lessons: [images-and-runtimes, pods-and-machines]
  exercises: [kubelet-start]
  engine: [node/container-runtime, world]
- title: Runtimes by name
  terms:
    containerd:
    CRI-O:
    Docker daemon:
    docker run:
  lessons: [images-and-runtimes]
  exercises: [kubelet-start]
  engine: [node/container-runtime/profiles]
- title: What became of Docker
  terms:
    Docker is dropped: [removed its support for Docker]
    dockershim:
    shim:
    bloated:
    Docker still builds images: [Docker builds]
  lessons: [images-and-runtimes]
  engine: [node/container-runtime]
- title: Docker beside Kubernetes
  terms:
    Docker builds and packages:
    Kubernetes operates:
    complementary: [complement each other]
  lessons: [images-and-runtimes]
  engine: [world/registry]
- title: The standards for containers
  terms:
    OCI:
    image spec (imagespec): [image spec]
    runtime spec (runtimespec): [runtime spec]
  lessons: [images-and-runtimes]
  engine: [node/container-runtime]
- title: Runtimes that isolate more
  terms:
    RuntimeClass:
    gVisor:
    Kata Containers:
    workload isolation: [workloads need more isolation]
  lessons: [images-and-runtimes]
  engine: [node/container-runtime, control-plane/apiserver]
corrections:
- read: The CRI is one of the components of a node.
  now: It is an interface. The component behind it is the container runtime.
  lessons:
    images-and-runtimes: [a program on each node, have agreed on]
- read: To fit the CRI, a runtime has to follow the OCI's two specs.
  now: >-
    To fit the CRI, it has to answer the kubelet's calls by gRPC. The OCI
    describes images, and the runtime one level below, such as runc.
  lessons:
    images-and-runtimes: [gRPC, answer such calls, image spec, runtime spec,
      as the OCI describes it]
- read: Nodes run Docker, and Kubernetes is dropping it.
  now: >-
    Its adapter dockershim was removed in 1.24. Images that Docker builds run as
    before, and cri-dockerd serves those who want Docker on a node.
  lessons:
    images-and-runtimes: [dockershim, '1.24', cri-dockerd, image like any other]
- read: The Docker daemon talks to “the container runtime”.
  now: >-
    There are two levels. `dockerd` asks containerd, and a kubelet asks
    containerd or CRI-O. Below either, runc or crun starts the container.
  lessons:
    images-and-runtimes: [dockerd, containerd, runc, takes the same road]
