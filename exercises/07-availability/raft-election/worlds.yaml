# Scenarios in which wrong answers leave the cluster in a different state than
# the solution does. docs/writing-exercises.md says how they are found.

# Three members hold an election driven by timers. Only an elected leader
# changes the cluster.
- fixture: solo epoch=2026-12-01T08:00:00Z
  run: 12s
  atEnd: true
  steps:
    - at 0s kubectl create configmap election
