# Seven Pods, of which the cluster can fit only six.
apiVersion: v1
kind: Pod
metadata: {name: crowd-1}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 1500m}}
---
apiVersion: v1
kind: Pod
metadata: {name: crowd-2}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 1500m}}
---
apiVersion: v1
kind: Pod
metadata: {name: crowd-3}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 1500m}}
---
apiVersion: v1
kind: Pod
metadata: {name: crowd-4}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 1500m}}
---
apiVersion: v1
kind: Pod
metadata: {name: crowd-5}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 1500m}}
---
apiVersion: v1
kind: Pod
metadata: {name: crowd-6}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 1500m}}
---
apiVersion: v1
kind: Pod
metadata: {name: crowd-7}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 1500m}}
