# The app container takes 4 s to exit, so a fault that begins in that time hits
# the call that stops the sidecar.
apiVersion: v1
kind: Pod
metadata: { name: tender }
spec:
  initContainers:
  - { name: relay, image: nginx:1.27, restartPolicy: Always }
  containers:
  - name: crew
    image: busybox:1.36
    command: [sh, -c, "trap 'sleep 4; exit 0' TERM; sleep 3600 & wait"]
