# One container ignores SIGTERM, and the other has a slow preStop hook.
apiVersion: v1
kind: Pod
metadata: { name: pair }
spec:
  terminationGracePeriodSeconds: 20
  containers:
  - { name: deaf, image: busybox:1.36, command: [sleep, "3600"] }
  - name: slow
    image: nginx:1.27
    lifecycle: { preStop: { sleep: { seconds: 8 } } }
