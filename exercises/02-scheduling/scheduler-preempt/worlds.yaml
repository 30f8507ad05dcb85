# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones.
# They contain no ties between preemption choices.

# High-priority Pods arrive at full nodes one after another. The Pod in
# guest.yaml has to wait.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 50s
  steps:
    - at 0s kubectl apply -f crowd.yaml
    - at 8s kubectl apply -f first.yaml
    - at 18s kubectl apply -f second.yaml
    - at 26s kubectl apply -f guest.yaml
    - at 30s kubectl apply -f third.yaml
    - at 40s kubectl apply -f fourth.yaml
  files:
    crowd.yaml: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: outing}
      value: -10
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: trip}
      value: 10
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: tour}
      value: 20
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: errand}
      value: 30
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: pilot}
      value: 1000
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: guest}
      value: 1000
      preemptionPolicy: Never
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ann}
      spec:
        priorityClassName: trip
        nodeSelector: {kubernetes.io/hostname: node-1}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "4"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ben}
      spec:
        priorityClassName: tour
        nodeSelector: {kubernetes.io/hostname: node-2}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: cleo}
      spec:
        priorityClassName: outing
        nodeSelector: {kubernetes.io/hostname: node-2}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: dora}
      spec:
        priorityClassName: errand
        nodeSelector: {kubernetes.io/hostname: node-3}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "1"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: emil}
      spec:
        priorityClassName: tour
        nodeSelector: {kubernetes.io/hostname: node-3}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "1"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: finn}
      spec:
        priorityClassName: trip
        nodeSelector: {kubernetes.io/hostname: node-3}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
    first.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: first}
      spec:
        priorityClassName: pilot
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
    second.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: second}
      spec:
        priorityClassName: pilot
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "4"}}}
    guest.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: guest}
      spec:
        priorityClassName: guest
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "1"}}}
    third.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: third}
      spec:
        priorityClassName: pilot
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "3"}}}
    fourth.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: fourth}
      spec:
        priorityClassName: pilot
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
# A PodDisruptionBudget protects the lowest-priority Pods as long as other
# victims are available.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 40s
  steps:
    - at 0s kubectl apply -f crowd.yaml
    - at 8s kubectl apply -f first.yaml
    - at 18s kubectl apply -f second.yaml
    - at 28s kubectl apply -f third.yaml
  files:
    crowd.yaml: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: outing}
      value: -10
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: trip}
      value: 10
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: tour}
      value: 20
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: errand}
      value: 30
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: pilot}
      value: 1000
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: guest}
      value: 1000
      preemptionPolicy: Never
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web}
      spec:
        maxUnavailable: 0
        selector: {matchLabels: {app: web}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ann, labels: {app: web}}
      spec:
        priorityClassName: trip
        nodeSelector: {kubernetes.io/hostname: node-1}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "4"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ben}
      spec:
        priorityClassName: tour
        nodeSelector: {kubernetes.io/hostname: node-2}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: cleo, labels: {app: web}}
      spec:
        priorityClassName: outing
        nodeSelector: {kubernetes.io/hostname: node-2}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: dora}
      spec:
        priorityClassName: pilot
        nodeSelector: {kubernetes.io/hostname: node-3}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "4"}}}
    first.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: first}
      spec:
        priorityClassName: pilot
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
    second.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: second}
      spec:
        priorityClassName: pilot
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
    third.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: third}
      spec:
        priorityClassName: pilot
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "4"}}}
# Two lowest-priority victims are worse than one, the Pod that started later is
# preempted first, and preempting on a cordoned node does not help.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 50s
  steps:
    - at 0s kubectl apply -f crowd.yaml
    - at 6s kubectl apply -f late.yaml
    - at 8s kubectl cordon node-3
    - at 12s kubectl apply -f first.yaml
    - at 22s kubectl apply -f second.yaml
    - at 32s kubectl uncordon node-3
    - at 36s kubectl delete pod first
    - at 38s kubectl apply -f first.yaml
  files:
    crowd.yaml: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: outing}
      value: -10
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: trip}
      value: 10
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: tour}
      value: 20
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: errand}
      value: 30
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: pilot}
      value: 1000
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: guest}
      value: 1000
      preemptionPolicy: Never
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ann}
      spec:
        priorityClassName: outing
        nodeSelector: {kubernetes.io/hostname: node-1}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ben}
      spec:
        priorityClassName: outing
        nodeSelector: {kubernetes.io/hostname: node-1}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "2"}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: dora}
      spec:
        priorityClassName: outing
        nodeSelector: {kubernetes.io/hostname: node-3}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "4"}}}
    late.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: cleo}
      spec:
        priorityClassName: outing
        nodeSelector: {kubernetes.io/hostname: node-2}
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "4"}}}
    first.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: first}
      spec:
        priorityClassName: pilot
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "4"}}}
    second.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: second}
      spec:
        priorityClassName: pilot
        terminationGracePeriodSeconds: 5
        containers:
        - {name: main, image: busybox:1.36, command: [sleep, "3600"], resources: {requests: {cpu: "4"}}}
