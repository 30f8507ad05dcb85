# A Pod on node-1 that is ready only while it can reach the Service web.
apiVersion: v1
kind: Pod
metadata: {name: agent}
spec:
  nodeName: node-1
  containers:
  - name: agent
    image: busybox:1.36
    command: [sleep, "3600"]
    readinessProbe:
      exec: {command: [wget, -q, -T, "1", -O, "-", "http://web"]}
      initialDelaySeconds: 6
      periodSeconds: 2
      timeoutSeconds: 2
      failureThreshold: 1
