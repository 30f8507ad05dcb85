# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md says how they are found.

# Many Pods are created and deleted at once, and the controller restarts in
# between. Then its watches expire while it is paused and Pods are deleted.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 40s
  steps:
    - at 0s kubectl apply -f sets.yaml
    - at 3s kubectl scale replicaset web --replicas=12
    - at 10s replace replicaset-controller
    - at 14s pause replicaset-controller
    - at 15s cut watch of replicaset-controller
    - at 16s kubectl delete pods --selector=app=till --grace-period=0 --force
    - at 17s expire watches
    - at 18s start replicaset-controller
    - at 30s kubectl scale replicaset web --replicas=0
