# An orphan Pod that matches the selector of a ReplicaSet created later.
apiVersion: v1
kind: Pod
metadata: {name: stray, labels: {app: ferry}}
spec:
  containers:
  - {name: main, image: busybox:1.36, command: [sleep, "3600"]}
---
# This Pod exits after 6 s and remains as a Succeeded Pod.
apiVersion: v1
kind: Pod
metadata: {name: errand, labels: {app: ferry}}
spec:
  restartPolicy: Never
  containers:
  - {name: main, image: busybox:1.36, command: [sleep, "6"]}
---
# This Pod finishes before the ReplicaSet is created, and must not be adopted.
apiVersion: v1
kind: Pod
metadata: {name: old-errand, labels: {app: ferry}}
spec:
  restartPolicy: Never
  containers:
  - {name: main, image: busybox:1.36, command: ["true"]}
---
# The Pods of this other ReplicaSet also have the label app=ferry.
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: tug}
spec:
  replicas: 2
  selector: {matchLabels: {kind: tug}}
  template:
    metadata: {labels: {app: ferry, kind: tug}}
    spec:
      containers:
      - {name: main, image: busybox:1.36, command: [sleep, "3600"]}
