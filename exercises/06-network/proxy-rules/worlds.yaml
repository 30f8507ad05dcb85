# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. Proxy rules are not API objects, so a Pod's readiness probe
# shows whether the Service is reachable. docs/writing-exercises.md explains how
# to find such scenarios.

# Pods that could respond are not ready, so they must get no connections. After
# they recover, the traffic policy becomes Local and the only web Pod on the
# agent's node is deleted.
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
