# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Five
# concurrent calls all succeed with any backoff, so no group here is larger than
# five.

# The count is incremented while another client edits the same ConfigMap, and
# the response to one write is lost.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 42s
  steps:
    - at 0s kubectl apply -f ferry.yaml
    - at 1s kubectl create configmap family -n ferry --from-literal=arriving=5
    - at 2s slow configmaps.get of turnstile by 1s after the write
    - at 3s kubectl create configmap one -n ferry --from-literal=arriving=1
    - at 3.5s kubectl patch configmap passengers -n ferry --type=merge -p '{"data":{"captain":"Berg","count":"0"}}'
    - at 6s kubectl create configmap two -n ferry --from-literal=arriving=1
    - at 6.5s lose reply of configmaps.* of turnstile once
