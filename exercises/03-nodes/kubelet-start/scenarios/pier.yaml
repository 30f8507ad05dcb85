# The scenario makes the image pull for this Pod's first container fail.
apiVersion: v1
kind: Pod
metadata: { name: pier }
spec:
  containers:
  - { name: cache, image: redis:7 }
  - { name: web, image: nginx:1.27 }
  - { name: clock, image: busybox:1.36, command: [sleep, "3600"] }
