# The runtime rejects the first start, which leaves `light` created.
apiVersion: v1
kind: Pod
metadata: { name: buoy }
spec:
  containers:
  - { name: light, image: nginx:1.27, imagePullPolicy: Always }
  - { name: bell, image: busybox:1.36, command: [sleep, "3600"] }
