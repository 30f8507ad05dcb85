# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md explains how to find them.
# Correct answers acquire the Lease up to 9 s apart, so only the final state is
# compared.

# The other controller manager crashes and stays down. The learner's candidate
# takes over despite a rejected write, and remains leader after a lost response.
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
