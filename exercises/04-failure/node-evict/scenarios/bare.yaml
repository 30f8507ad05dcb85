# This Pod has no tolerations. It is created twice with the same name.
apiVersion: v1
kind: Pod
metadata: {name: bare}
spec:
  nodeName: node-2
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
