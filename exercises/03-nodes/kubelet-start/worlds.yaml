# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones. A
# correct answer may take one step per call and need a few more seconds, so only
# the final state is compared.

# Init containers that succeed, fail or never exit, and app containers that are
# not ready or keep crashing.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 48s
  steps:
    - at 1s kubectl apply -f pods.yaml
    - at 30s probe readiness of door fails for 60s
  atEnd: true
  files:
    pods.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        initContainers:
        - {name: init-0, image: busybox:1.36, command: [sleep, "1"]}
        - {name: init-1, image: busybox:1.36, command: [sleep, "4"]}
        containers:
        - name: app-0
          image: nginx:1.27
          readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 100}
        - {name: app-1, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: held}
      spec:
        initContainers:
        - {name: init-0, image: busybox:1.36, command: [sleep, "3600"]}
        - {name: init-1, image: busybox:1.36, command: [sleep, "1"]}
        containers:
        - {name: app-0, image: nginx:1.27}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: failing}
      spec:
        initContainers:
        - {name: init-0, image: busybox:1.36, command: [sh, -c, sleep 2; exit 1]}
        containers:
        - {name: app-0, image: nginx:1.27}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: again}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sh, -c, sleep 2; exit 1]}
        - {name: app-1, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: in-turns}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "20"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: was-ready}
      spec:
        containers:
        - name: door
          image: nginx:1.27
          readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}
# The first container's image is slow to pull. The second container's image is
# already on the node.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 30s
  steps:
    - at 0s image nginx:1.27 pull=60s
    - at 0s kubectl run early --image=busybox:1.36 --command -- sleep 3600
    - at 8s kubectl apply -f two.yaml
  atEnd: true
  files:
    two.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
        - {name: app-0, image: nginx:1.27}
        - {name: app-1, image: busybox:1.36, command: [sleep, "3600"]}
# A Pod is force-deleted, and a new Pod is created with the same name.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 45s
  steps:
    - at 1s kubectl run web --image=nginx:1.27
    - at 15s kubectl delete pod web --grace-period=0 --force
    - at 20s kubectl run web --image=nginx:1.27
  atEnd: true
# Pods need images that are cached on the node and images that are not, while
# image pulls fail.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 60s
  steps:
    - at 1s kubectl run first --image=nginx:1.27
    - at 2s kubectl run never --image=redis:7 --image-pull-policy=Never
    - at 12s fail pull of nginx:1.27
    - at 12s fail pull of redis:7
    - at 13s kubectl run has-it --image=nginx:1.27
    - at 13s kubectl run asks --image=nginx:1.27 --image-pull-policy=Always
    - at 14s kubectl apply -f one-missing.yaml
  files:
    one-missing.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: one-missing}
      spec:
        containers:
        - {name: app-0, image: redis:7}
        - {name: app-1, image: busybox:1.36, command: [sleep, "3600"]}
  atEnd: true
# The kubelet is killed between two CRI calls.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 70s
  steps:
    - at 0s crash kubelet/node-1 after cri.createContainer
    - at 1s kubectl run web --image=nginx:1.27
    - at 20s start kubelet/node-1
    - at 35s crash kubelet/node-1 after cri.runPodSandbox
    - at 36s kubectl run till --image=nginx:1.27
    - at 45s start kubelet/node-1
  atEnd: true
# The container runtime rejects every start. In the next scenario it rejects one
# start and one create.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 30s
  steps:
    - at 0s refuse cri.startContainer of kubelet/node-1 with 500
    - at 1s kubectl run web --image=nginx:1.27
  atEnd: true
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 50s
  steps:
    - at 0s refuse cri.startContainer of kubelet/node-1 with 500 once
    - at 1s kubectl run web --image=nginx:1.27
    - at 20s refuse cri.createContainer of kubelet/node-1 with 500 once
    - at 21s kubectl run till --image=nginx:1.27
  atEnd: true
