# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones.

# A Pod template with labels and annotations, a selector with matchExpressions,
# and a ReplicaSet that is deleted and recreated with the same name.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 45s
  steps:
    - at 0s kubectl run lone --image=nginx:1.27 --labels=tier=back
    - at 1s kubectl apply -f web.yaml
    - at 6s kubectl patch rs web -p '{"spec":{"replicas":0}}'
    - at 12s kubectl patch rs web -p '{"spec":{"replicas":4}}'
    - at 20s kubectl delete rs web --wait=false
    - at 21s kubectl apply -f web.yaml
    - at 30s kubectl delete pods --selector=tier=front --wait=false
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchExpressions: [{key: tier, operator: In, values: [front, middle]}]}
        template:
          metadata: {labels: {tier: front, app: web}, annotations: {team: ferry}}
          spec:
            terminationGracePeriodSeconds: 2
            containers: [{name: app-0, image: nginx:1.27}]
# Two Deployments with the same name in different namespaces change at once.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 40s
  steps:
    - at 0s kubectl create namespace other
    - at 1s kubectl create deployment web --image=nginx:1.27 --replicas=2
    - at 1s kubectl create deployment web --image=nginx:1.27 --replicas=3 -n other
    - at 8s kubectl scale deployment web --replicas=5
    - at 8s kubectl scale deployment web --replicas=1 -n other
    - at 16s kubectl set image deployment/web nginx=nginx:1.28 -n other
    - at 26s kubectl rollout restart deployment/web
# Create, delete and status requests each fail once.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 100s
  steps:
    - at 0s refuse pods.create of replicaset-controller with 500 once
    - at 0s kubectl create deployment web --image=nginx:1.27 --replicas=3
    - at 10s lose reply of pods.create of replicaset-controller once
    - at 10s kubectl scale deployment web --replicas=5
    - at 50s refuse pods.delete of replicaset-controller with 500 once
    - at 50s refuse replicasets/status.* of replicaset-controller with 409 once
    - at 50s kubectl scale deployment web --replicas=2
  atEnd: true
# Pods are deleted while the controller is paused or down, and one Pod is
# adopted after the controller returns.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 50s
  steps:
    - at 0s kubectl create deployment web --image=nginx:1.27 --replicas=3
    - at 10s pause replicaset-controller for 8s
    - at 11s kubectl delete pods --selector=app=web --grace-period=0 --force
    - at 25s crash replicaset-controller
    - at 26s kubectl scale deployment web --replicas=4
    - at 27s kubectl delete pods --selector=app=web --grace-period=0 --force
    - at 30s start replicaset-controller
# Pods on a crashed node are replaced as soon as they are marked for deletion,
# even though they never finish terminating.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 100s
  steps:
    - at 0s kubectl apply -f web.yaml
    - at 8s crash node-1
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web}
      spec:
        replicas: 6
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10}]
            containers: [{name: app-0, image: nginx:1.27}]
# A ReplicaSet is deleted before the watch reports its new Pods, and is then
# recreated by its Deployment.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 15s
  steps:
    - at 0s slow pods.watch of replicaset-controller by 900ms
    - at 1s kubectl create deployment web --image=nginx:1.27 --replicas=3
    - at 1300ms kubectl delete rs --all --wait=false
  atEnd: true
# The ReplicaSet is scaled down and then up while its Pods are slow to
# terminate.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 25s
  steps:
    - at 1s kubectl apply -f web.yaml
    - at 8s kubectl scale rs web --replicas=2
    - at 12s kubectl scale rs web --replicas=1
    - at 18s kubectl scale rs web --replicas=3
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: app-0
              image: nginx:1.27
              lifecycle: {preStop: {sleep: {seconds: 25}}}
