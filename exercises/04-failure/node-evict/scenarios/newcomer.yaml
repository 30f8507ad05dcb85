# The scheduler places this Pod on node-2 after the node has been tainted.
apiVersion: v1
kind: Pod
metadata: {name: newcomer}
spec:
  nodeSelector: {kubernetes.io/hostname: node-2}
  tolerations:
  - {key: maintenance, operator: Exists, effect: NoExecute, tolerationSeconds: 20}
  containers:
  - name: main
    image: busybox:1.36
    command: ["sh", "-c", 'trap "exit 0" TERM; while :; do sleep 1 & wait $!; done']
