# node-1 has the most Pods of the ReplicaSet, but node-2 has the most ready ones.
apiVersion: v1
kind: Pod
metadata: {name: pier-a, labels: {app: pier}}
spec:
  nodeName: node-1
  terminationGracePeriodSeconds: 0
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, "3600"]
    readinessProbe: {exec: {command: ["false"]}}
---
apiVersion: v1
kind: Pod
metadata: {name: pier-b, labels: {app: pier}}
spec:
  nodeName: node-1
  terminationGracePeriodSeconds: 0
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, "3600"]
    readinessProbe: {exec: {command: ["false"]}}
---
apiVersion: v1
kind: Pod
metadata: {name: pier-c, labels: {app: pier}}
spec:
  nodeName: node-1
  terminationGracePeriodSeconds: 0
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, "3600"]
    readinessProbe: {exec: {command: ["false"]}}
---
apiVersion: v1
kind: Pod
metadata: {name: pier-d, labels: {app: pier}}
spec:
  nodeName: node-2
  terminationGracePeriodSeconds: 0
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, "3600"]
    readinessProbe: {exec: {command: ["false"]}}
---
apiVersion: v1
kind: Pod
metadata: {name: pier-e, labels: {app: pier}}
spec:
  nodeName: node-2
  terminationGracePeriodSeconds: 0
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, "3600"]
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: pier}
spec:
  replicas: 5
  selector: {matchLabels: {app: pier}}
  template:
    metadata: {labels: {app: pier}}
    spec:
      # New Pods stay unscheduled, so they cause no later syncs.
      nodeSelector: {harbor: north}
      terminationGracePeriodSeconds: 0
      containers:
      - {name: main, image: busybox:1.36, command: [sleep, "3600"]}
