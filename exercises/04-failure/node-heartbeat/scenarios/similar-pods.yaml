# Two Pods on node-1 that differ only in their namespace, and a Pod on a healthy
# node whose name starts with node-1.
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  nodeName: node-1
  containers:
  - name: web
    image: busybox:1.36
    command: ["sleep", "7200"]
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: kube-public}
spec:
  nodeName: node-1
  containers:
  - name: web
    image: busybox:1.36
    command: ["sleep", "7200"]
---
apiVersion: v1
kind: Pod
metadata: {name: neighbor}
spec:
  nodeName: node-10
  containers:
  - name: web
    image: busybox:1.36
    command: ["sleep", "7200"]
