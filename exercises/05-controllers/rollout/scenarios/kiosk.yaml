# A single-replica Deployment and its Service.
apiVersion: apps/v1
kind: Deployment
metadata: {name: kiosk}
spec:
  replicas: 1
  selector: {matchLabels: {app: kiosk}}
  template:
    metadata: {labels: {app: kiosk}}
    spec:
      containers:
      - {name: kiosk, image: "nginx:1.27"}
---
apiVersion: v1
kind: Service
metadata: {name: kiosk}
spec:
  selector: {app: kiosk}
  ports: [{port: 80}]
