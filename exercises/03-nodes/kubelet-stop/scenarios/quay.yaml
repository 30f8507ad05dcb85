# The first five Pods: one exits immediately, one ignores SIGTERM, one has a
# slow preStop hook, one has a hook that outlasts the grace period, and one is
# still running its init container.
apiVersion: v1
kind: Pod
metadata: { name: polite }
spec:
  containers:
  - { name: web, image: nginx:1.27 }
---
apiVersion: v1
kind: Pod
metadata: { name: deaf }
spec:
  terminationGracePeriodSeconds: 12
  containers:
  - { name: sleeper, image: busybox:1.36, command: [sleep, "3600"] }
  - { name: web, image: nginx:1.27 }
---
apiVersion: v1
kind: Pod
metadata: { name: busy }
spec:
  terminationGracePeriodSeconds: 15
  containers:
  - name: till
    image: busybox:1.36
    command: [sleep, "3600"]
    lifecycle: { preStop: { exec: { command: [sleep, "9"] } } }
---
apiVersion: v1
kind: Pod
metadata: { name: slow }
spec:
  terminationGracePeriodSeconds: 6
  containers:
  - name: web
    image: nginx:1.27
    lifecycle: { preStop: { exec: { command: [sleep, "60"] } } }
---
apiVersion: v1
kind: Pod
metadata: { name: early }
spec:
  initContainers:
  - { name: setup, image: nginx:1.27 }
  containers:
  - { name: web, image: nginx:1.27 }
---
# The hook leaves some of the grace period, but less than the minimum of 2 s.
apiVersion: v1
kind: Pod
metadata: { name: tight }
spec:
  terminationGracePeriodSeconds: 6
  containers:
  - name: drain
    image: busybox:1.36
    command: [sleep, "3600"]
    lifecycle: { preStop: { sleep: { seconds: 5 } } }
---
# The delete request asks for a longer grace period than the spec has.
apiVersion: v1
kind: Pod
metadata: { name: patient }
spec:
  terminationGracePeriodSeconds: 3
  containers:
  - { name: sleeper, image: busybox:1.36, command: [sleep, "3600"] }
