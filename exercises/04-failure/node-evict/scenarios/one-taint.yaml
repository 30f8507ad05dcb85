# Pods on node-2, where one taint is added, removed and added again.
apiVersion: v1
kind: Pod
metadata: {name: elsewhere}
spec:
  nodeName: node-2
  tolerations:
  - {key: dedicated, operator: Exists, effect: NoExecute}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
apiVersion: v1
kind: Pod
metadata: {name: schedule-only}
spec:
  nodeName: node-2
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoSchedule}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
apiVersion: v1
kind: Pod
metadata: {name: thirty}
spec:
  nodeName: node-2
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
apiVersion: v1
kind: Pod
metadata: {name: forty}
spec:
  nodeName: node-2
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute, tolerationSeconds: 40}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
apiVersion: v1
kind: Pod
metadata: {name: collector}
spec:
  nodeName: node-2
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
apiVersion: v1
kind: Pod
metadata: {name: anything}
spec:
  nodeName: node-2
  tolerations:
  - {operator: Exists}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
# It shares its name with a Pod in the default namespace.
apiVersion: v1
kind: Pod
metadata: {name: thirty, namespace: kube-public}
spec:
  nodeName: node-2
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute, tolerationSeconds: 25}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
---
# A Pod is evicted whatever its phase. This one has finished.
apiVersion: v1
kind: Pod
metadata: {name: finished}
spec:
  nodeName: node-2
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["true"]
---
# This one stays Pending, because its init container never exits.
apiVersion: v1
kind: Pod
metadata: {name: pending}
spec:
  nodeName: node-2
  initContainers:
  - {name: init, image: busybox:1.36, command: ["sleep", "7200"]}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
