# Two init containers with different images, then two app containers.
apiVersion: v1
kind: Pod
metadata: { name: timetable }
spec:
  initContainers:
  - { name: fetch, image: busybox:1.36, command: [sleep, "4"] }
  - { name: sort, image: alpine:3.20, command: [sleep, "2"] }
  containers:
  - { name: web, image: nginx:1.27 }
  - { name: clock, image: busybox:1.36, command: [sleep, "3600"] }
