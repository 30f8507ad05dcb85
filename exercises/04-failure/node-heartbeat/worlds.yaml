# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones.

# Two nodes crash at once, one of them already cordoned. The other recovers and
# then crashes again.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 165s
  steps:
    - at 0s kubectl apply -f pods.yaml
    - at 5s kubectl cordon node-1
    - at 10s kubectl delete pod first --wait=false
    - at 7s kubectl apply -f late.yaml
    - at 14s crash node-1
    - at 14s crash node-2
    - at 45s kubectl label node node-2 seen=yes
    - at 85s start node-2
    - at 104s crash node-2
  files:
    late.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: late}
      spec:
        nodeName: node-2
        containers: [{name: app-0, image: busybox:1.36, command: [sleep, "3600"]}]
    pods.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: first}
      spec:
        nodeName: node-2
        terminationGracePeriodSeconds: 120
        containers: [{name: app-0, image: busybox:1.36, command: [sleep, "3600"]}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: second}
      spec:
        nodeName: node-2
        containers: [{name: app-0, image: redis:7}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: unwell}
      spec:
        nodeName: node-2
        containers:
        - name: app-0
          image: busybox:1.36
          command: [sleep, "3600"]
          readinessProbe: {exec: {command: [ls, /none]}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: elsewhere}
      spec:
        nodeName: node-3
        containers: [{name: app-0, image: nginx:1.27}]
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: door}
      spec:
        selector: {matchLabels: {app: door}}
        template:
          metadata: {labels: {app: door}}
          spec:
            containers: [{name: app-0, image: nginx:1.27}]
# A healthy node's clock is set back ten minutes.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 70s
  steps:
    - at 5s skew node-1 by -10m
# Nodes with skewed clocks crash, and a Node is registered with no machine
# behind it yet.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 75s
  steps:
    - at 0s skew node-1 by -10m
    - at 0s skew node-3 by +10m
    - at 12s crash node-1
    - at 12s crash node-2
    - at 12s crash node-3
    - at 20s register node-4
# A node reports NotReady and then stops sending heartbeats.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 95s
  steps:
    - at 2s crash container-runtime/node-2
    - at 34s crash node-2
# The controller is paused for 58 s, and later restarts.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 130s
  steps:
    - at 5s pause node-lifecycle-controller for 58s
    - at 66s crash node-3
    - at 76s replace node-lifecycle-controller
# The controller is paused while a node is down.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 85s
  steps:
    - at 5s crash node-2
    - at 20s pause node-lifecycle-controller for 45s
# The status update that marks a node Unknown is lost.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 110s
  steps:
    - at 0s kubectl create deployment web --image=nginx:1.27 --replicas=3
    - at 5s crash node-1
    - at 20s lose request of nodes/status.* of node-lifecycle-controller once
  atEnd: true
# Two nodes have not posted a status yet. Another client writes a condition on
# one, and the other renews its Lease.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 85s
  steps:
    - at 0s register node-4
    - at 0s register node-5
    - at 1s kubectl patch node node-4 --subresource=status -p '{"status":{"conditions":[{"type":"NetworkUnavailable","status":"False"}]}}'
    - at 1s kubectl apply -f lease.yaml
    - at 28s kubectl patch lease node-5 -n kube-node-lease --type=merge -p '{"spec":{"renewTime":"2026-12-01T08:00:28.000000Z"}}'
    - at 55s kubectl patch lease node-5 -n kube-node-lease --type=merge -p '{"spec":{"renewTime":"2026-12-01T08:00:55.000000Z"}}'
  files:
    lease.yaml: |
      apiVersion: coordination.k8s.io/v1
      kind: Lease
      metadata: {name: node-5, namespace: kube-node-lease}
      spec: {holderIdentity: node-5, leaseDurationSeconds: 40, renewTime: "2026-12-01T08:00:01.000000Z"}
