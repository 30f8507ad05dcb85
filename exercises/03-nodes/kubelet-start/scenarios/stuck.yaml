# The image pull for this Pod's init container fails.
apiVersion: v1
kind: Pod
metadata: { name: unpulled }
spec:
  initContainers:
  - { name: warm, image: redis:7 }
  containers:
  - { name: web, image: nginx:1.27 }
---
# Pull policies apply to init containers too. Only the first image is on the
# node.
apiVersion: v1
kind: Pod
metadata: { name: policies }
spec:
  initContainers:
  - name: fresh
    image: busybox:1.36
    imagePullPolicy: Always
    command: [sleep, "1"]
  - { name: local, image: alpine:3.20, imagePullPolicy: Never }
  containers:
  - { name: web, image: nginx:1.27 }
---
# For the first container, it is createContainer that fails, not a pull.
apiVersion: v1
kind: Pod
metadata: { name: offline }
spec:
  containers:
  - { name: local, image: alpine:3.20, imagePullPolicy: Never }
  - { name: web, image: nginx:1.27 }
