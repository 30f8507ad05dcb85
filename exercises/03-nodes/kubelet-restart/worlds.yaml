# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones.

# Containers succeed or fail under each restartPolicy.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 40s
  steps:
    - at 1s kubectl run always --image=busybox:1.36 --command -- sh -c "sleep 3; exit 0"
    - at 1s kubectl run on-failure --image=busybox:1.36 --restart=OnFailure --command -- sh -c "sleep 5; exit 1"
    - at 1s kubectl run well --image=busybox:1.36 --restart=OnFailure --command -- sh -c "sleep 5; exit 0"
    - at 1s kubectl run never --image=busybox:1.36 --restart=Never --command -- sh -c "sleep 5; exit 1"
    - at 1s kubectl run done --image=busybox:1.36 --restart=Never --command -- sh -c "sleep 5; exit 0"
# One of a Pod's two containers has exited, under each restartPolicy.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 60s
  steps:
    - at 1s kubectl apply -f never.yaml
    - at 1s kubectl apply -f on-failure.yaml
    - at 30s kubectl run web --image=nginx:1.27
    - at 40s exit web code=1
  files:
    never.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: never}
      spec:
        restartPolicy: Never
        containers:
        - {name: app-0, image: busybox:1.36, command: [sh, -c, sleep 4; exit 1]}
        - {name: app-1, image: busybox:1.36, command: [sh, -c, sleep 30; exit 0]}
    on-failure.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: on-failure}
      spec:
        restartPolicy: OnFailure
        containers:
        - {name: app-0, image: busybox:1.36, command: [sh, -c, sleep 4; exit 0]}
        - {name: app-1, image: busybox:1.36, command: [sh, -c, sleep 9; exit 1]}
# The second backoff is longer than the first, so the container is still waiting
# when the run ends.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 62s
  steps:
    - at 1s kubectl run web --image=busybox:1.36 --command -- sh -c "sleep 12; exit 1"
  atEnd: true
# A container is recreated, and the first attempt to start it fails.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 45s
  steps:
    - at 1s kubectl run web --image=nginx:1.27
    - at 15s refuse cri.startContainer of kubelet/node-1 with 500 once
    - at 15s exit web code=1
