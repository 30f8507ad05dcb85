# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones.

# Pods of various sizes on nodes of different sizes. One Pod finishes, and some
# have no resource requests.
- fixture: mixed epoch=2026-12-01T08:00:00Z
  run: 25s
  steps:
    - at 1s kubectl apply -f large.yaml
    - at 4s kubectl run silent-1 --image=nginx:1.27
    - at 5s kubectl run silent-2 --image=nginx:1.27
    - at 6s kubectl run silent-3 --image=nginx:1.27
    - at 14s kubectl apply -f late.yaml
  files:
    large.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: short}
      spec:
        restartPolicy: Never
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "5"], resources: {requests: {cpu: "3", memory: 4Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: long}
      spec:
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: 500m, memory: 3Gi}}}
    late.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: late}
      spec:
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "1", memory: 1Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: later}
      spec:
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: 100m, memory: 2Gi}}}
# PreferNoSchedule taints, preferred node affinity and free capacity favor
# different nodes.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 20s
  steps:
    - at 1s kubectl taint node node-1 old=yes:PreferNoSchedule
    - at 1s kubectl taint node node-2 old=yes:PreferNoSchedule slow=yes:PreferNoSchedule
    - at 1s kubectl label node node-1 disk=fast
    - at 1s kubectl label node node-3 quiet=yes
    - at 3s kubectl apply -f wishes.yaml
    - at 8s kubectl cordon node-3
    - at 10s kubectl run late --image=nginx:1.27
  files:
    wishes.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: fast}
      spec:
        tolerations: [{key: old, operator: Exists}]
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 60, preference: {matchExpressions: [{key: disk, operator: In, values: [fast]}]}}
            - {weight: 20, preference: {matchExpressions: [{key: quiet, operator: Exists}]}}
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: shy}
      spec:
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 60, preference: {matchExpressions: [{key: disk, operator: In, values: [fast]}]}}
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"]}
# A Deployment's replicas share nodes with Pods of other workloads.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 25s
  steps:
    - at 1s kubectl create deployment api --image=nginx:1.27 --replicas=2
    - at 4s kubectl create deployment web --image=nginx:1.27 --replicas=3
    - at 8s kubectl run alone --image=nginx:1.27
    - at 12s kubectl scale deployment web --replicas=5
