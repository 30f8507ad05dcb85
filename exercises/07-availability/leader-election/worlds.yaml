# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md says how they are found. Right
# answers take over up to 9 s apart, so only the end counts.

# The other manager dies for good. Yours takes over although a write is refused,
# and keeps the helm through a lost answer.
- fixture: solo epoch=2026-12-01T08:00:00Z control-planes=2 api-servers=1
  run: 55s
  atEnd: true
  steps:
    - at 0s crash kube-controller-manager/cp-1
    - at 1s start kube-controller-manager/cp-1
    - at 3s crash kube-controller-manager/cp-2
    - at 4s refuse leases.update of kube-controller-manager/cp-1 with 500 once
    - at 35s lose reply of leases.update of kube-controller-manager/cp-1 once
    - at 46s kubectl create deployment web --image=nginx:1.27 --replicas=2
