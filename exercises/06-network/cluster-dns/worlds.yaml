# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. DNS responses are not API objects, so Pods expose them
# through readiness probes. docs/writing-exercises.md explains how to find such
# scenarios.

# A ledger Pod is briefly not ready, and then a Service is deleted.
- fixture: solo dns=pods epoch=2026-12-01T08:00:00Z
  run: 32s
  steps:
    - at 0s kubectl apply -f harbour.yaml
    - at 0s kubectl apply -f askers.yaml
    - at 12s probe readiness of ledger-0/web fails for 9s
    - at 22s kubectl delete service tickets
