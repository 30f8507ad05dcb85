# This Pod has a higher priority, so it is tried before first-late is retried.
apiVersion: v1
kind: Pod
metadata: {name: second-late}
spec:
  priorityClassName: system-cluster-critical
  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
    resources: {requests: {cpu: 600m}}
