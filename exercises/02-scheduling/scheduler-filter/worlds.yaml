# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones.

# The Pods request more CPU than the cluster has, until one is deleted.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 30s
  steps:
    - at 1s kubectl apply -f full.yaml
    - at 15s kubectl delete pod two --grace-period=0 --force
  files:
    full.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: one}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "3"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: two}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "3"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: three, namespace: kube-public}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "3"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: four}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "3"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: small}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "500m"}}}
# A small Pod is deleted, and a large one takes its place.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 25s
  steps:
    - at 1s kubectl apply -f small.yaml
    - at 4s kubectl apply -f large.yaml
    - at 8s kubectl delete pod small --grace-period=0 --force
    - at 15s kubectl apply -f more.yaml
  files:
    small.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: small}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "1"}}}
    large.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: large}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "3500m"}}}
    more.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: more}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "1"}}}
# Pods select nodes by label, with nodeSelector and with required and preferred
# node affinity.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 15s
  steps:
    - at 1s kubectl apply -f places.yaml
  files:
    places.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: selected}
      spec:
        nodeSelector: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-3}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: nowhere}
      spec:
        nodeSelector: {kubernetes.io/os: linux, kubernetes.io/hostname: node-9}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: not-first}
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
              - matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-1]}]
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: last}
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
              - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3, node-2]}, {key: kubernetes.io/hostname, operator: NotIn, values: [node-2]}]
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: wishful}
      spec:
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-9]}]}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
# Tainted nodes, Pods with various tolerations, and a cordoned node.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 30s
  steps:
    - at 0s kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"dedicated","value":"db","effect":"NoSchedule"}]}}'
    - at 0s kubectl patch node node-2 -p '{"spec":{"taints":[{"key":"dedicated","value":"db","effect":"NoSchedule"},{"key":"maintenance","effect":"NoExecute"}]}}'
    - at 0s kubectl cordon node-3
    - at 3s kubectl apply -f guests.yaml
    - at 15s kubectl uncordon node-3
  files:
    guests.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: plain}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: by-key}
      spec:
        tolerations: [{key: dedicated, operator: Exists, effect: NoSchedule}]
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: by-value}
      spec:
        tolerations: [{key: other, operator: Exists}, {key: dedicated, value: db}]
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: other-value}
      spec:
        tolerations: [{key: dedicated, value: web}]
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: one-of-two}
      spec:
        tolerations: [{key: dedicated, operator: Exists}]
        nodeSelector: {kubernetes.io/hostname: node-2}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: second-of-two}
      spec:
        tolerations: [{key: maintenance, operator: Exists}]
        nodeSelector: {kubernetes.io/hostname: node-2}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: bears-all}
      spec:
        tolerations: [{operator: Exists}]
        nodeSelector: {kubernetes.io/hostname: node-2}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: cordoned}
      spec:
        tolerations: [{key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule}]
        nodeSelector: {kubernetes.io/hostname: node-3}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: not-cordoned}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-3}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"]}
# Pods request host ports that other Pods already use.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 15s
  steps:
    - at 1s kubectl apply -f ports.yaml
  files:
    ports.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], ports: [{containerPort: 80, hostPort: 8080, protocol: TCP}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: b}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], ports: [{containerPort: 80, hostPort: 8080, protocol: TCP}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: c}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], ports: [{containerPort: 81, hostPort: 8081}, {containerPort: 80, hostPort: 8080, protocol: TCP}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: d}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], ports: [{containerPort: 80, hostPort: 8080, protocol: TCP}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: udp}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], ports: [{containerPort: 80, hostPort: 8080, protocol: UDP}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: e}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], ports: [{containerPort: 80}]}
# Container requests are summed, init container requests are not, and a finished
# Pod reserves nothing.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 40s
  steps:
    - at 1s kubectl apply -f many.yaml
    - at 3s kubectl run second --image=busybox:1.36 --overrides='{"spec":{"containers":[{"name":"second","image":"busybox:1.36","command":["sleep","3600"],"resources":{"requests":{"cpu":"1800m"}}}]}}'
    - at 4s kubectl run third --image=busybox:1.36 --overrides='{"spec":{"containers":[{"name":"third","image":"busybox:1.36","command":["sleep","3600"],"resources":{"requests":{"cpu":"800m"}}}]}}'
    - at 9s kubectl delete pod second --grace-period=0 --force
    - at 10s kubectl apply -f done.yaml
    - at 20s kubectl apply -f after.yaml
  files:
    many.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: many}
      spec:
        initContainers:
        - {name: init-0, image: busybox:1.36, command: [sleep, "1"], resources: {requests: {cpu: "1"}}}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "1"}}}
        - {name: app-1, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "1500m", memory: 1Gi}}}
    done.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: done}
      spec:
        restartPolicy: Never
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3"], resources: {requests: {cpu: "500m"}}, ports: [{containerPort: 80, hostPort: 9090, protocol: TCP}]}
    after.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: after}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "500m"}}, ports: [{containerPort: 80, hostPort: 9090, protocol: TCP}]}
# Memory requests, an extended resource that no node has, and a PreferNoSchedule
# taint.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 20s
  steps:
    - at 0s kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"slow","effect":"PreferNoSchedule"}]}}'
    - at 1s kubectl apply -f odd.yaml
  files:
    odd.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: large}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {memory: 9Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: gpu}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {example.com/gpu: "1"}, limits: {example.com/gpu: "1"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {memory: 5Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: too-much}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {memory: 5Gi}}}
# A node fails several filters at once, and only the first reason is reported.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 12s
  steps:
    - at 1s kubectl apply -f there.yaml
    - at 3s kubectl apply -f waiting.yaml
    - at 7s kubectl cordon node-1
    - at 8s kubectl apply -f last.yaml
  files:
    there.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: there}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], ports: [{containerPort: 80, hostPort: 8080}], resources: {requests: {cpu: "3"}}}
    waiting.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: port-and-place}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-9}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], ports: [{containerPort: 80, hostPort: 8080}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: port-and-room}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], ports: [{containerPort: 80, hostPort: 8080}], resources: {requests: {cpu: "3"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: place-and-room}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-9}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "3"}}}
    last.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: cordon-and-room}
      spec:
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "3"}}}
# Each Pod's init container has its largest request, and binds are slow.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 25s
  steps:
    - at 0s slow pods.bind of kube-scheduler by 4s before the write
    - at 1s kubectl apply -f heavy.yaml
  files:
    heavy.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: one}
      spec:
        initContainers:
        - {name: init-0, image: busybox:1.36, command: [sleep, "1"], resources: {requests: {cpu: "3"}}}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: 100m}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: two}
      spec:
        initContainers:
        - {name: init-0, image: busybox:1.36, command: [sleep, "1"], resources: {requests: {cpu: "3"}}}
        containers:
        - {name: app-0, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: 100m}}}
# A node accepts only as many Pods as allocatable.pods allows.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 10s
  steps:
    - at 1s kubectl patch node node-1 --subresource=status -p '{"status":{"allocatable":{"pods":"2"}}}'
    - at 2s kubectl run one --image=busybox:1.36 --command -- sleep 3600
    - at 2s kubectl run two --image=busybox:1.36 --command -- sleep 3600
    - at 2s kubectl run three --image=busybox:1.36 --command -- sleep 3600
