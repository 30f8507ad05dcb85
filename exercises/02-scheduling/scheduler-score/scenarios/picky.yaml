# These Pods prefer a node with a fast disk and, less strongly, a quiet node.
apiVersion: apps/v1
kind: Deployment
metadata: {name: picky}
spec:
  replicas: 1
  selector: {matchLabels: {app: picky}}
  template:
    metadata: {labels: {app: picky}}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 60
            preference: {matchExpressions: [{key: disk, operator: In, values: [fast]}]}
          - weight: 30
            preference: {matchExpressions: [{key: quiet, operator: Exists}]}
      containers:
      - name: main
        image: busybox:1.36
        command: ["sleep", "3600"]
        resources: {requests: {cpu: 100m, memory: 100Mi}}
