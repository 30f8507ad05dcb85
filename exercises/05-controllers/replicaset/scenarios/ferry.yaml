apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: ferry}
spec:
  replicas: 3
  selector: {matchLabels: {app: ferry}}
  template:
    metadata: {labels: {app: ferry}}
    spec:
      # The container ignores SIGTERM, so it uses its whole grace period.
      terminationGracePeriodSeconds: 5
      containers:
      - {name: main, image: busybox:1.36, command: [sleep, "3600"]}
