# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. Answers are no objects, so Pods tell by their readiness
# what they were told. docs/writing-exercises.md says how worlds are found.

# A ledger is not ready for a while, and a Service goes.
- fixture: solo dns=pods epoch=2026-12-01T08:00:00Z
  run: 32s
  steps:
    - at 0s kubectl apply -f harbour.yaml
    - at 0s kubectl apply -f askers.yaml
    - at 12s probe readiness of ledger-0/web fails for 9s
    - at 22s kubectl delete service tickets
