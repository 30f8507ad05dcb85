# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md says how they are found.

# Pod creates fail for a while, so only the queue's retry triggers another sync.
# Then the ReplicaSet is scaled up while its worker is busy, and only a timer
# triggers the sync that counts the Pods as available.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 28s
  steps:
    - at 0s refuse pods.create of replicaset-controller with 503
    - at 0s kubectl apply -f counters.yaml
    - at 1s mend pods.create
    - at 8s slow replicasets/status.* of replicaset-controller by 1s after the write once
    - at 8s kubectl patch replicaset counters -p '{"spec":{"minReadySeconds":2}}'
    - at 8.5s kubectl patch replicaset counters -p '{"spec":{"replicas":3}}'
