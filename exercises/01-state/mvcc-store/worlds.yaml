# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does: etcd stops at the first wrong result, and all later writes
# fail. docs/writing-exercises.md explains how to find such scenarios.

# Pods are created and then deleted with their namespace. etcd restarts in
# between.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 20s
  steps:
    - at 2s kubectl create namespace island
    - at 3s kubectl -n island apply -f ferry.yaml
    - at 7s replace etcd
    - at 9s kubectl delete namespace island --wait=false
