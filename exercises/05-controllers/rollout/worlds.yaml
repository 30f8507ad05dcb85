# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones.

# Several rollouts in a row. The second version cannot start.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 60s
  steps:
    - at 0s kubectl create deployment web --image=nginx:1.27 --replicas=5
    - at 12s kubectl set image deployment/web nginx=nginx:9.99-nosuch
    - at 20s kubectl set image deployment/web nginx=nginx:1.28
    - at 40s kubectl scale deployment/web --replicas=2
    - at 45s kubectl set image deployment/web nginx=nginx:1.29
# The node only has capacity for the old Pods, so one must be deleted before a
# new one can start.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 60s
  steps:
    - at 0s kubectl apply -f wide.yaml
    - at 15s kubectl set image deployment/wide web=nginx:1.28
  files:
    wide.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: wide}
      spec:
        replicas: 4
        selector: {matchLabels: {app: wide}}
        template:
          metadata: {labels: {app: wide}}
          spec:
            containers:
            - {name: web, image: "nginx:1.27", resources: {requests: {cpu: 900m}}}
# Two Deployments with different maxSurge and maxUnavailable. One is scaled to
# zero for a while.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 60s
  steps:
    - at 0s kubectl create deployment web --image=nginx:1.27 --replicas=3
    - at 0s kubectl create deployment till --image=nginx:1.27 --replicas=3
    - at 1s kubectl patch deployment till -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":"50%"}}}}'
    - at 12s kubectl set image deployment/web nginx=nginx:1.28
    - at 12s kubectl set image deployment/till nginx=nginx:1.28
    - at 30s kubectl scale deployment/web --replicas=0
    - at 40s kubectl scale deployment/web --replicas=2
