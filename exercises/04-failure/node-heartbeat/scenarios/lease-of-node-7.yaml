# A single heartbeat from a node whose Ready condition changes later.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: node-7, namespace: kube-node-lease}
spec:
  holderIdentity: node-7
  leaseDurationSeconds: 40
  renewTime: "2026-12-01T00:00:08.000000Z"
