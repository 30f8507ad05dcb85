# A StatefulSet with the same name as the ReplicaSet. Its Pod also matches the
# ReplicaSet's selector.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ferry}
spec:
  replicas: 1
  selector: {matchLabels: {kind: liner}}
  template:
    metadata: {labels: {app: ferry, kind: liner}}
    spec:
      containers:
      - {name: main, image: busybox:1.36, command: [sleep, "3600"]}
