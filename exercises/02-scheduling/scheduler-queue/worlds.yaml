# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones.

# One node that fits one Pod at a time, plus Pods that never fit and must not
# block the queue. Priorities must be compared as numbers: as strings, 200 would
# rank above 1000. After a restart, the scheduler sees the newer of two
# equal-priority Pods first. The first Pod is updated during its bind, and must
# not lose its reserved capacity to a higher-priority Pod.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 60s
  steps:
    - at 0s kubectl apply -f classes.yaml
    - at 0s slow pods.bind of kube-scheduler by 10s before the write once
    - at 1s kubectl apply -f first.yaml
    - at 3s kubectl apply -f never.yaml
    - at 5s kubectl apply -f low.yaml
    - at 8s kubectl apply -f high.yaml
    - at 9s kubectl label pod first deck=upper
    - at 10s kubectl apply -f also-low.yaml
    - at 14s replace kube-scheduler
    - at 20s kubectl delete pod first --wait=false
    - at 35s kubectl delete pod high --wait=false
  files:
    classes.yaml: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: high}
      value: 1000
      preemptionPolicy: Never
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: low}
      value: 200
      preemptionPolicy: Never
    first.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: first}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
    never.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: never}
      spec:
        priorityClassName: high
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 30}}}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: never-2}
      spec:
        priorityClassName: high
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 30}}}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: never-3}
      spec:
        priorityClassName: high
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 30}}}]
    also-low.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: also-low}
      spec:
        priorityClassName: low
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
    low.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: low}
      spec:
        priorityClassName: low
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
    high.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: high}
      spec:
        priorityClassName: high
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]

# All three nodes are feasible for web, but the scores favor node-2. If web goes
# anywhere else, one of the two later Pods no longer fits.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 12s
  steps:
    - at 0s kubectl taint node node-1 node-3 busy=yes:PreferNoSchedule
    - at 2s kubectl apply -f web.yaml
    - at 5s kubectl apply -f pinned.yaml
  files:
    web.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
    pinned.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: on-1}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: on-3}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-3}
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]

# A Pod is deleted and recreated with the same name, once during its bind and
# once while it waits in the queue.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 70s
  steps:
    - at 1s slow pods.bind of kube-scheduler by 3s before the write
    - at 2s kubectl apply -f web.yaml
    - at 3s kubectl delete pod web --grace-period=0 --force
    - at 10s mend pods.bind
    - at 12s kubectl apply -f web.yaml
    - at 20s kubectl apply -f big.yaml
    - at 30s kubectl delete pod big --grace-period=0 --force
    - at 32s pause kube-scheduler for 8s
    - at 33s kubectl apply -f big.yaml
    - at 34s kubectl delete pod big --grace-period=0 --force
    - at 35s kubectl apply -f little.yaml
    - at 50s kubectl apply -f big.yaml
  files:
    web.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]
    big.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: big}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 30}}}]
    little.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: big}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]
  atEnd: true

# Gated Pods and other schedulers' Pods are skipped. A Pod is unschedulable for
# one reason, whose first status write fails, and then for another. Two Pods
# with the same name are being bound at once. Nodes are added and removed, which
# changes only the counts in the Unschedulable message.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 66s
  steps:
    - at 1s kubectl apply -f gated.yaml
    - at 2s kubectl apply -f other.yaml
    - at 3s kubectl taint node node-1 closed=yes:NoSchedule
    - at 5s kubectl apply -f web.yaml
    - at 5500ms refuse pods/status.* of kube-scheduler with 500 once
    - at 6s kubectl apply -f never.yaml
    - at 20s kubectl taint node node-1 closed-
    - at 30s replace kube-scheduler
    - at 40s kubectl patch pod gated -p '{"spec":{"schedulingGates":null}}'
    - at 42s slow pods.bind of kube-scheduler by 5s before the write
    - at 43s kubectl apply -f twins.yaml
    - at 49s register node-8
    - at 50s register node-9
    - at 60s kubectl delete node node-9
  files:
    twins.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: twin}
      spec:
        containers: [{name: app, image: nginx:1.27}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: twin, namespace: kube-public}
      spec:
        containers: [{name: app, image: nginx:1.27}]
    never.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: never}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 30}}}]
    gated.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: gated}
      spec:
        schedulingGates: [{name: customs}]
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
    other.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: other}
      spec:
        schedulerName: ferry-scheduler
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]
    web.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]

# The scheduler has a custom name and must skip the default scheduler's Pods,
# including one that reuses the name of a Pod whose bind is in flight.
- fixture: solo epoch=2026-12-01T08:00:00Z scheduler-name=ferry-scheduler
  run: 16s
  steps:
    # The checks cannot read the scheduler's flags, so they read this instead.
    - at 0s kubectl annotate node node-1 clusterwright/scheduler=ferry-scheduler
    - at 1s kubectl apply -f both.yaml
    - at 6s slow pods.bind of kube-scheduler by 3s before the write once
    - at 7s kubectl apply -f ours.yaml
    - at 8s kubectl delete pod heir --grace-period=0 --force
    - at 9s kubectl apply -f theirs.yaml
  files:
    ours.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: heir}
      spec:
        schedulerName: ferry-scheduler
        containers: [{name: app, image: nginx:1.27}]
    theirs.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: heir}
      spec:
        containers: [{name: app, image: nginx:1.27}]
    both.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: other}
      spec:
        schedulerName: ferry-scheduler
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]

# Binds fail while Pods compete for the last free capacity.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 100s
  steps:
    - at 0s lose request of pods.bind of kube-scheduler once
    - at 1s kubectl apply -f lost.yaml
    - at 3s kubectl apply -f small.yaml
    - at 45s refuse pods.bind of kube-scheduler with 409 once
    - at 46s kubectl apply -f conflict.yaml
    - at 55s lose reply of pods.bind of kube-scheduler once
    - at 56s kubectl apply -f unheard.yaml
    - at 57s kubectl apply -f late.yaml
  files:
    lost.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: lost}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]
    small.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: small}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]
    conflict.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: conflict}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 500m}}}]
    unheard.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: unheard}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]
    late.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: late}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 1}}}]
  atEnd: true

# One node that fits one large Pod at a time, so each step shows whether the
# scheduler knows when that capacity is free.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 118s
  steps:
    # A Pod waits for a Pod of another scheduler.
    - at 0s kubectl apply -f classes.yaml
    - at 0s kubectl apply -f theirs.yaml
    - at 3s kubectl apply -f rival.yaml
    - at 7s kubectl delete pod theirs --grace-period=0 --force
    # Two Pods with negative priorities compete.
    - at 14s kubectl delete pod rival --grace-period=0 --force
    - at 14s kubectl taint node node-1 closed=yes:NoSchedule
    - at 15s kubectl apply -f lowest.yaml
    - at 17s kubectl apply -f low.yaml
    - at 24s kubectl taint node node-1 closed-
    # The node changes while a Pod is still terminating.
    - at 28s kubectl delete pod low --wait=false
    - at 29s kubectl label node node-1 deck=upper
    - at 40s kubectl delete pod lowest --grace-period=0 --force
    # A deleted Pod's bind fails while its replacement's bind is in flight.
    - at 41s slow pods.bind of kube-scheduler by 4s before the write
    - at 42s kubectl apply -f web.yaml
    - at 43s kubectl delete pod web --grace-period=0 --force
    - at 44s kubectl apply -f web.yaml
    - at 45s kubectl apply -f rival.yaml
    - at 54s restore pods.bind
    # A short backoff starts and ends during a long one.
    - at 55s refuse pods.bind of kube-scheduler with 500
    - at 56s kubectl apply -f first.yaml
    - at 65s kubectl apply -f second.yaml
    - at 65500ms restore pods.bind
    # A Pod is bound and deleted before the scheduler sees the binding, while
    # another Pod waits for its capacity.
    - at 94s slow pods.bind of kube-scheduler by 2s before the write once
    - at 95s kubectl delete pod web --grace-period=0 --force
    - at 95500ms kubectl apply -f web.yaml
    - at 96s pause kube-scheduler for 4s
    - at 96s cut watch of kube-scheduler
    - at 98s kubectl delete pod rival --grace-period=0 --force
    - at 99s expire watches
  files:
    classes.yaml: |
      {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass,
       metadata: {name: low}, value: -10, preemptionPolicy: Never}
      ---
      {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass,
       metadata: {name: lowest}, value: -20, preemptionPolicy: Never}
    theirs.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: theirs}
      spec:
        schedulerName: ferry-scheduler
        nodeName: node-1
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
    lowest.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: lowest}
      spec:
        priorityClassName: lowest
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
    low.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: low}
      spec:
        priorityClassName: low
        containers:
          - name: app
            image: nginx:1.27
            resources: {requests: {cpu: 3}}
            lifecycle: {preStop: {sleep: {seconds: 5}}}
    web.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
    rival.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: rival}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 3}}}]
    first.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: first}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 100m}}}]
    second.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: second}
      spec:
        containers: [{name: app, image: nginx:1.27, resources: {requests: {cpu: 100m}}}]
  atEnd: true
