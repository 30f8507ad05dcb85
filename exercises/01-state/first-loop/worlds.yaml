# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them. Each
# must expose a wrong answer that no other does, and accept all correct ones.

- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 70s
  steps:
    - at 0s kubectl create namespace ferry
    - at 8s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 20s kubectl annotate pod web -n ferry seen=yes
    - at 25s kubectl delete pod web -n ferry --wait=false
# Other Pods have similar names and the same labels.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 25s
  steps:
    - at 0s kubectl run web --image=busybox:1.36 --labels=app=web -- sleep 3600
    - at 1s kubectl create namespace ferry
    - at 5s kubectl run web-2 -n ferry --image=busybox:1.36 --labels=app=web -- sleep 3600
    - at 5s kubectl run a-web -n ferry --image=busybox:1.36 --labels=app=web -- sleep 3600
    - at 12s kubectl delete pod web -n ferry --grace-period=0 --force
# The Pod is deleted repeatedly.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 80s
  steps:
    - at 0s kubectl create namespace ferry
    - at 5s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 10s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 15s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 20s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 25s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 30s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 35s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 40s kubectl delete pod web -n ferry --grace-period=0 --force
# The controller's API requests fail.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 40s
  steps:
    - at 0s refuse pods.create of keep-one with 500 once
    - at 0s kubectl create namespace ferry
    - at 20s refuse pods.create of keep-one with 409 once
    - at 21s kubectl delete pod web -n ferry --grace-period=0 --force
  atEnd: true
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 55s
  steps:
    - at 0s kubectl create namespace ferry
    - at 10s refuse pods.* of keep-one with 500 once
    - at 11s kubectl annotate pod web -n ferry seen=yes
    - at 16s refuse pods.* of keep-one with 503 once
    - at 17s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 40s refuse pods.get of keep-one with 503
    - at 41s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 42s mend pods.get
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 90s
  steps:
    - at 0s kubectl create namespace ferry
    - at 8s refuse pods.create of keep-one with 500
    - at 9s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 20s mend pods.create
    - at 44s lose request of pods.create of keep-one once
    - at 45s kubectl delete pod web -n ferry --grace-period=0 --force
  atEnd: true
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 60s
  steps:
    - at 0s lose reply of pods.create of keep-one once
    - at 0s kubectl create namespace ferry
  atEnd: true
# The Pod is deleted while the controller is paused, and again while the
# controller is down, so the controller misses both events.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 75s
  steps:
    - at 0s kubectl create namespace ferry
    - at 10s pause keep-one
    - at 12s cut watch of keep-one
    - at 14s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 20s start keep-one
    - at 40s crash keep-one
    - at 42s kubectl delete pod web -n ferry --grace-period=0 --force
    - at 50s start keep-one
# After a long idle period, every Pod request takes an extra 200 ms.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 190s
  steps:
    - at 0s kubectl create namespace ferry
    - at 100s slow pods.* of keep-one by 200ms
    - at 180s kubectl delete pod web -n ferry --grace-period=0 --force
# The Pod still exists but cannot serve, because its node has crashed.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 70s
  steps:
    - at 0s kubectl create namespace ferry
    - at 10s crash node-1
