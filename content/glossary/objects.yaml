# API objects. docs/writing-lessons.md describes the format of an entry.
- term: object
  text: >-
    A record in the cluster's store, such as a Pod or a Node. Its spec says
    what somebody wants, its status what somebody has seen.
  spelling: metadata, spec, status
  see: [manifest, API server, uid]
  everyday: true
- term: manifest
  text: >-
    A text in YAML or JSON that describes one or more objects as you want them
    to be. kubectl sends it to the API server.
  see: [object, kubectl]
- term: Pod
  text: >-
    The smallest thing that Kubernetes places: one container, or a few that
    belong together, on one node. They share an IP address and can share
    files. A Pod is never moved; a new one takes its place.
  spelling: 'kind: Pod'
  see: [container, node, ReplicaSet]
  lesson: one-command
- term: container
  text: >-
    A process started from an image, with its own files and limits. The
    container runtime of the node starts it.
  spelling: spec.containers
  see: [container runtime, Pod, image]
  lesson: one-command
- term: init container
  text: >-
    A container that has to finish before the Pod's next one starts. All of
    them run one by one, before the containers of the app. A sidecar is
    the exception: it goes on running.
  spelling: spec.initContainers
  see: [container, request]
  lesson: filter
- term: sidecar
  text: >-
    A container that helps the main one of its Pod, such as a collector of logs.
    There is one for each copy, and it comes and goes with the Pod.
  see: [Pod, container, init container]
- term: volume
  text: >-
    A folder that a Pod declares and its containers can mount. It is the only
    place where they see the same files.
  spelling: spec.volumes
  see: [Pod, container]
  everyday: true
- term: network namespace
  text: >-
    Linux' way to give some processes a network of their own: addresses, ports
    and a localhost. All containers of a Pod are in the same one.
  see: [Pod, namespace]
- term: image
  text: >-
    The files and the start command of a container, packed under a name such
    as busybox:1.36. A node pulls it from a registry before it starts the
    container.
  spelling: spec.containers[].image
  see: [container, container runtime]
  everyday: true
- term: node
  text: >-
    A machine, real or virtual, that runs Pods. The object of the kind Node
    describes it.
  spelling: 'kind: Node'
  see: [kubelet, allocatable, heartbeat]
  lesson: one-command
- term: namespace
  text: >-
    A scope for names. Two Pods may both be called web if they live in
    different namespaces. It is no place: a namespace spans all nodes.
  spelling: metadata.namespace
  see: [object]
- term: label
  text: >-
    A key with a value on an object, such as app=web. Labels say what belongs
    together; a selector finds it.
  spelling: metadata.labels
  see: [selector, Service]
- term: selector
  text: >-
    A question about labels, such as “all with app=web”. A Service and a
    ReplicaSet find their Pods with one.
  spelling: spec.selector
  see: [label]
- term: uid
  text: >-
    A text that identifies one object for ever. A new Pod may get the name of
    an old one, but never its uid.
  spelling: metadata.uid
  see: [object, precondition]
  lesson: mass-failure
- term: precondition
  text: >-
    What has to hold for a write to be done. A delete that carries a uid is
    refused if another object has the name by now.
  spelling: preconditions.uid
  see: [uid]
- term: deletionTimestamp
  text: >-
    The time at which the grace period of a deleted object ends. An object
    that has one is on its way out, and still in the store.
  spelling: metadata.deletionTimestamp
  see: [terminating, grace period]
- term: terminating
  text: >-
    Deleted, but not gone yet: the object has a deletionTimestamp. A Pod stays
    so until its kubelet says that the containers have ended.
  see: [deletionTimestamp, grace period]
- term: grace period
  text: >-
    The time that a container has to end by itself before it is killed: 30 s
    unless the Pod says otherwise.
  spelling: spec.terminationGracePeriodSeconds
  see: [terminating]
- term: status
  text: >-
    The part of an object that says how things are. Kubernetes' components
    write it; what people want stands in the spec.
  spelling: status
  see: [object, condition]
  everyday: true
- term: phase
  text: >-
    One word for where a Pod is in its life: Pending, Running, Succeeded or
    Failed. The conditions say more.
  spelling: status.phase
  see: [Pending, condition]
- term: Pending
  text: >-
    The phase of a Pod whose containers do not all run yet. It may wait for a
    node, for an image, or for its first container.
  spelling: 'status.phase: Pending'
  see: [phase, Unschedulable]
- term: condition
  text: >-
    One fact in an object's status: a type such as Ready, and whether it is
    True, False or Unknown. A reason and a message say why.
  spelling: status.conditions
  see: [phase, Event]
- term: readiness
  text: >-
    Whether a Pod can serve requests, by its condition Ready. A Service sends
    new connections only to ready Pods. If there are none, Pods on their way out
    that still answer get them.
  spelling: 'type: Ready'
  words: [ready Pods]
  see: [condition, Service, EndpointSlice]
  lesson: node-death
- term: Event
  text: >-
    A short note for people about something that happened, kept for an hour by
    default. kubectl describe shows it. No component may rely on it.
  spelling: 'kind: Event'
  see: [condition]
  lesson: one-command
- term: Lease
  text: >-
    A small object that somebody renews to say “I am still here”. Each node
    has one, and leaders are chosen with one.
  spelling: 'kind: Lease'
  see: [heartbeat]
- term: Service
  text: >-
    One stable name and address for a changing set of Pods. Connections to it
    are shared out among those that are ready.
  spelling: 'kind: Service'
  see: [EndpointSlice, kube-proxy, selector]
  lesson: node-death
- term: EndpointSlice
  text: >-
    The list of addresses behind a Service, and whether each is ready. A
    controller keeps it up to date, and kube-proxy follows it.
  spelling: 'kind: EndpointSlice'
  see: [Service, kube-proxy]
