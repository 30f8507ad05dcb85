# The first Pod was bound by another scheduler. The second never fits, and has
# the same name as a Pod in another namespace.
apiVersion: v1
kind: Pod
metadata: {name: moored}
spec:
  schedulerName: ferry-scheduler
  nodeName: node-1
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 3}}
---
apiVersion: v1
kind: Namespace
metadata: {name: abroad}
---
apiVersion: v1
kind: Pod
metadata: {name: twin, namespace: abroad}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 30}}
