# Two Services named till. The first has two named target ports, whose numbers
# differ between its old and new Pod. The one in the namespace island has
# internalTrafficPolicy: Local.
apiVersion: v1
kind: Namespace
metadata: {name: island}
---
apiVersion: v1
kind: Service
metadata: {name: till}
spec:
  selector: {app: till}
  ports:
  - {name: sell, port: 80, targetPort: window}
  - {name: count, port: 81, targetPort: desk}
---
apiVersion: v1
kind: Service
metadata: {name: till, namespace: island}
spec:
  selector: {app: till}
  internalTrafficPolicy: Local
  ports: [{name: sell, port: 80, targetPort: window}]
---
apiVersion: v1
kind: Pod
metadata: {name: till-old, labels: {app: till}}
spec:
  nodeName: node-2
  containers:
  - name: till
    image: ferry/tickets:1.0
    ports: [{name: window, containerPort: 8080}, {name: desk, containerPort: 9090}]
    readinessProbe: {tcpSocket: {port: window}, periodSeconds: 2, failureThreshold: 1}
    lifecycle: {preStop: {sleep: {seconds: 4}}}
---
apiVersion: v1
kind: Pod
metadata: {name: till-new, labels: {app: till}}
spec:
  nodeName: node-3
  containers:
  - name: till
    image: ferry/tickets:1.0
    ports: [{name: window, containerPort: 8081}, {name: desk, containerPort: 9091}]
    readinessProbe: {tcpSocket: {port: window}, periodSeconds: 2, failureThreshold: 1}
    lifecycle: {preStop: {sleep: {seconds: 4}}}
---
apiVersion: v1
kind: Pod
metadata: {name: here, namespace: island, labels: {app: till}}
spec:
  nodeName: node-1
  containers:
  - name: till
    image: ferry/tickets:1.0
    ports: [{name: window, containerPort: 8080}]
    readinessProbe: {tcpSocket: {port: window}, periodSeconds: 2, failureThreshold: 1}
    lifecycle: {preStop: {sleep: {seconds: 4}}}
---
apiVersion: v1
kind: Pod
metadata: {name: there, namespace: island, labels: {app: till}}
spec:
  nodeName: node-2
  containers:
  - name: till
    image: ferry/tickets:1.0
    ports: [{name: window, containerPort: 8080}]
    readinessProbe: {tcpSocket: {port: window}, periodSeconds: 2, failureThreshold: 1}
    lifecycle: {preStop: {sleep: {seconds: 4}}}
