# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md says how they are found.

# Creates fail for a while, and only the queue brings the key back. Then the set
# grows while its worker is busy, and Pods become available by a timer alone.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 28s
  steps:
    - at 0s refuse pods.create of replicaset-controller with 503
    - at 0s kubectl apply -f counters.yaml
    - at 1s mend pods.create
    - at 8s slow replicasets/status.* of replicaset-controller by 1s after the write once
    - at 8s kubectl patch replicaset counters -p '{"spec":{"minReadySeconds":2}}'
    - at 8.5s kubectl patch replicaset counters -p '{"spec":{"replicas":3}}'
