# A Service with one Pod on each node. Each Pod keeps serving for four seconds
# after it is deleted.
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: Pod
metadata: {name: web-a, labels: {app: web}}
spec:
  nodeName: node-1
  containers:
  - name: web
    image: ferry/tickets:1.0
    ports: [{containerPort: 8080}]
    readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2, failureThreshold: 1}
    lifecycle: {preStop: {sleep: {seconds: 4}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web-b, labels: {app: web}}
spec:
  nodeName: node-2
  containers:
  - name: web
    image: ferry/tickets:1.0
    ports: [{containerPort: 8080}]
    readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2, failureThreshold: 1}
    lifecycle: {preStop: {sleep: {seconds: 4}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web-c, labels: {app: web}}
spec:
  nodeName: node-3
  containers:
  - name: web
    image: ferry/tickets:1.0
    ports: [{containerPort: 8080}]
    readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2, failureThreshold: 1}
    lifecycle: {preStop: {sleep: {seconds: 4}}}
