# Worlds in which wrong answers leave users another cluster than the solution
# does: etcd gives up at the first, and nothing is written any more.
# docs/writing-exercises.md says how worlds are found.

# Pods come and go with their namespace, while etcd begins anew.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 20s
  steps:
    - at 2s kubectl create namespace island
    - at 3s kubectl -n island apply -f ferry.yaml
    - at 7s replace etcd
    - at 9s kubectl delete namespace island --wait=false
