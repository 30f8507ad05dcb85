# Pods on node-3, which gets a second taint while their eviction timers run.
apiVersion: v1
kind: Pod
metadata: {name: twenty}
spec:
  nodeName: node-3
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute, tolerationSeconds: 20}
  - {key: flood, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
# Time spent under the first taint does not count toward the 30 s for which this
# Pod tolerates the second.
apiVersion: v1
kind: Pod
metadata: {name: forever-then-30s}
spec:
  nodeName: node-3
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute}
  - {key: flood, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
# A tolerationSeconds of 0 means evict immediately, not tolerate forever.
apiVersion: v1
kind: Pod
metadata: {name: no-time}
spec:
  nodeName: node-3
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute, tolerationSeconds: 0}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
