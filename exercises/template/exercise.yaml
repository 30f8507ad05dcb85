slug: template
number: 900
title: Keep one Pod alive
# The role that the learner's code takes. `controllers/NAME` adds a controller.
slot: controllers/keep-one
# The learner's file, and the function that it must export.
file: keep-one.ts
entry: keepOne
minutes: 10
points: 10
lessons: [one-command]
task: |
  Write a controller that keeps one Pod running. `keepOne` is called at the
  start and whenever the Pod changes. If the Pod does not exist, create it.
todos:
  - Create the Pod if it is missing
scenarios:
  - name: deleted
    fixture: solo
    run: 20s
    seeds: [1, h2]
    steps:
      - at 10s kubectl delete pod web --grace-period=0 --force
checks:
  - { id: creates-when-missing, points: 6, on: all }
  - { id: quiet-when-right, points: 4, on: all }
# No points are given unless this check is proven, so doing nothing scores 0.
witness: creates-when-missing
starter_fails: [creates-when-missing]
hints:
  creates-when-missing:
    - What does your function do when there is no Pod?
    - Decide from the current state on every call, not from earlier calls.
    - If `current` is undefined, create the Pod from the template.
  quiet-when-right:
    - What does your function do when the Pod is already there?
    - Look at the second argument before you send a request.
    - Return at once unless `current` is undefined.
