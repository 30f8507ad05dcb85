# Pods on node-1 whose deadlines change while the node stays tainted.
# This one has to go when the taint's value changes. Its grace period is not the
# default.
apiVersion: v1
kind: Pod
metadata: {name: planned-only}
spec:
  nodeName: node-1
  terminationGracePeriodSeconds: 60
  tolerations:
  - {key: maintenance, value: planned, effect: NoExecute}
  - {key: flood, operator: Exists, effect: NoExecute}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
# Its timer stops when flood is removed, and starts over when flood returns.
apiVersion: v1
kind: Pod
metadata: {name: second-flood}
spec:
  nodeName: node-1
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute}
  - {key: flood, operator: Exists, effect: NoExecute, tolerationSeconds: 8}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
# A user adds a time limit to its first toleration.
apiVersion: v1
kind: Pod
metadata: {name: limited-later}
spec:
  nodeName: node-1
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute}
  - {key: flood, operator: Exists, effect: NoExecute}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
