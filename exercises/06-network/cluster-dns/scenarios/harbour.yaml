# Two ledger Pods behind both a ClusterIP Service and a headless Service, an
# ExternalName Service, and a client Pod that resolves their names.
apiVersion: v1
kind: Service
metadata: {name: tickets}
spec: {selector: {app: ledger}, ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: ledger}
spec: {clusterIP: None, selector: {app: ledger}}
---
apiVersion: v1
kind: Service
metadata: {name: weather}
spec: {type: ExternalName, externalName: example.com}
---
apiVersion: v1
kind: Pod
metadata: {name: clerk}
spec: {containers: [{name: web, image: 'nginx:1.27'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ledger-0, labels: {app: ledger}}
spec:
  hostname: ledger-0
  subdomain: ledger
  terminationGracePeriodSeconds: 1
  containers:
  - name: web
    image: 'nginx:1.27'
    readinessProbe: {httpGet: {port: 80}, periodSeconds: 1, failureThreshold: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: ledger-1, labels: {app: ledger}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: web
    image: 'nginx:1.27'
    readinessProbe: {httpGet: {port: 80}, periodSeconds: 1, failureThreshold: 1}
