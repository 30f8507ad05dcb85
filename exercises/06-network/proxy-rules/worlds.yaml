# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. Rules are no objects, so a Pod tells by its readiness
# whether the Service answers it. docs/writing-exercises.md says how worlds are
# found.

# Counters that answer are not ready, and get no connections. Then they are ready
# again, and the policy is Local while the agent's own machine loses its counter.
- fixture: trio epoch=2026-12-01T08:00:00Z
  run: 44s
  steps:
    - at 0s kubectl apply -f web.yaml
    - at 0s kubectl apply -f agent.yaml
    - at 12s probe readiness of web-a/web fails for 8s
    - at 12s probe readiness of web-b/web fails for 8s
    - at 12s probe readiness of web-c/web fails for 8s
    - at 26s kubectl patch service web -p '{"spec":{"internalTrafficPolicy":"Local"}}'
    - at 28s kubectl delete pod web-a --wait=false
