# Its node is down, so this Pod never gets a Ready condition.
apiVersion: v1
kind: Pod
metadata: {name: never-started}
spec:
  nodeName: node-1
  containers:
  - name: web
    image: busybox:1.36
    command: ["sleep", "7200"]
