slug: scheduler-preempt
number: 9
title: Choose the Pods to preempt
summary: Make room for a high-priority Pod at the lowest cost.
slot: kube-scheduler
file: scheduler.ts
figure: preemption-and-profiles/choosing-victims
optional: true
entry: choose
minutes: 75
points: 25
lessons: [preemption-and-profiles]
task: |
  When an important Pod fits on no node, the scheduler can evict less important
  Pods to make space for it. Write the function that picks the node and the
  victims, so that the eviction does as little damage as possible.

  ```ts
  export function choose(
    pod: v1.Pod, nodes: readonly NodeInfo[],
    budgets: readonly policyv1.PodDisruptionBudget[],
  ): { nodeName: NodeName, victims: readonly v1.Pod[] } | undefined;
  ```

  The harness calls `choose` only when `filter`, from the earlier exercise, has
  rejected every node. It then records the node that you return in the Pod's
  `status.nominatedNodeName`, deletes the victims, and binds the Pod once it
  fits. Returning `undefined` leaves the Pod Pending.

  For example, a Pod with priority 100 requests 2 CPUs, and both nodes have 4:

  ```
  node-1   a (priority 20, 2 CPUs)    b (priority 10, 2 CPUs)
  node-2   c (priority 200, 2 CPUs)   d (priority 15, 2 CPUs)
  ```

  On node-1, evicting either Pod is enough, so the more important `a` stays. On
  node-2, only `d` can be evicted. Losing a Pod of priority 10 is better than
  losing one of 15, so you return node-1 with `b` as the only victim.
steps:
  - title: Find a node where preemption helps
    checks: [boards-after-them, only-lower, never-means-never]
    text: |
      Do a dry run on each node: leave out every Pod that you are allowed to
      evict, and call `filter` with the rest. If it still rejects the node,
      perhaps because of a taint, evicting Pods there would be pointless. For
      now, return any node that passes, with all of those Pods as victims.
    rules:
      never-forgotten: >-
        Return `undefined` if the Pod's `spec.preemptionPolicy` is `Never`.
      counts-equals: >-
        A victim's `spec.priority` must be strictly lower than the Pod's.
      running-only: >-
        Any lower-priority Pod on the node can be a victim, in any namespace,
        even if it hasn't started.
      ignores-terminating: >-
        That includes terminating Pods, which hold their resources until they
        are gone.
      no-room-after-all: >-
        The victims must be on the node that you return, and the new Pod must
        pass `filter` there without them. If there is no such node, return
        `undefined`.
      budget-is-a-wall: >-
        If there is such a node, you must preempt, even if that violates a
        PodDisruptionBudget.
  - title: Spare the Pods that can stay
    checks: [none-too-many]
    text: |
      Now put the removed Pods back one at a time, and call `filter` after each.
      A Pod that fits alongside the new one is reprieved, and the others are the
      victims. If a 4-CPU node holds Pods of 3 CPUs and 1 CPU, and the new Pod
      needs 2, the large one must go but the small one can stay.
    rules:
      everybody-leaves: >-
        Don't evict a Pod if the new Pod would still fit with it there.
      stops-at-first-victim: >-
        Keep going after a Pod fails to fit, because a smaller one may still be
        reprieved.
  - title: Minimize the damage
    checks: [least-harm]
    text: |
      The Pods that you put back first are the most likely to stay, so the order
      matters. Once you have each node's victims, compare the nodes by five
      criteria. Each criterion only breaks ties in the ones before it. For
      example, two victims of priority 10 are better than one of priority 20,
      because the highest priority is compared before the count.

      `overBudget(pods, budgets)` in `contract.ts` returns the Pods whose
      eviction would violate a budget. Call it with all the Pods that you
      removed from a node, sorted as in the first three rules.
    rules:
      least-important-return-first: >-
        Put Pods with a higher priority back first.
      youngest-stay: >-
        Among Pods of equal priority, start with the earliest
        `status.startTime`.
      unstarted-is-oldest: >-
        A Pod without a `startTime` counts as the most recently started.
      importance-before-budget: >-
        Put back the Pods that `overBudget` returns before all the others,
        keeping the sorted order within each group.
      node-budgets-ignored: >-
        To compare nodes, first prefer the one with the fewest victims that
        violate a budget, according to that same call to `overBudget`.
      count-before-top: >-
        Second, prefer the one whose most important victim has the lowest
        priority.
      sum-before-count: >-
        Third, prefer the one with the fewest victims.
      ignores-the-sum: >-
        Fourth, prefer the one with the lowest sum of its victims' priorities.
      starts-of-all: >-
        Last, find the oldest of each node's highest-priority victims, and
        prefer the node where that Pod started most recently.
choices: |
  If nodes tie on all five criteria, return any of them. The victims can be in
  any order, and a different set of victims is accepted if it is no worse by
  these criteria and has no Pod that could stay. You may assume that every Pod
  has a `spec.priority`, because the API server fills it in.

  When you compare nodes, you may instead count a node's violations by calling
  `overBudget` with only its victims.

  The real scheduler compares the sum of the priorities before the number of
  victims. But it first adds 2^31 to each priority, so the node with fewer
  victims still wins unless the priorities are extreme.
todos:
  - Find a node where preemption helps
  - Spare the Pods that can stay
  - Minimize the damage
scenarios:
  # Tests victim selection on about three thousand full nodes, singly and in
  # groups. This catches every mistake that does not depend on earlier calls.
  - name: questions
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 1s
    seeds: [1]
    steps:
      - at 0s kubectl annotate node node-1 clusterwright/questions=victims
  # High-priority Pods arrive in a full cluster, as in the recording.
  - name: full-house
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 45s
    seeds: [1, h1]
    steps:
      - at 0s kubectl apply -f classes.yaml
      - at 0s kubectl apply -f crowd.yaml
      - at 6s kubectl apply -f high-1.yaml
      - at 22s kubectl apply -f never-1.yaml
      - at 31s kubectl apply -f high-2.yaml
  # A victim uses its whole 30 s grace period. Meanwhile capacity frees up on
  # another node, and a second high-priority Pod arrives. Then a Deployment's
  # Pods are preempted one by one: its disruption budget changes each time, and
  # the replacement Pods stay Pending.
  - name: long-goodbye
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 60s
    seeds: [1, h1]
    steps:
      - at 0s kubectl apply -f classes.yaml
      - at 0s kubectl apply -f quay.yaml
      - at 8s kubectl apply -f storm.yaml
      - at 24s kubectl apply -f second.yaml
      - at 45s kubectl apply -f third.yaml
      - at 50s kubectl apply -f fourth.yaml
checks:
  - { id: only-lower,        points: 4, on: all }
  - { id: boards-after-them, points: 4, on: all }
  - { id: none-too-many,     points: 6, on: all }
  - { id: least-harm,        points: 6, on: all }
  - { id: never-means-never, points: 2, on: all }
outcomes: { points: 2, with_checks: true }
witness: boards-after-them
starter_fails: [boards-after-them]
recordings:
  - name: preemption
    scenario: full-house
    points: 1
    steps: [created, nominated, leaving, ended, boards, modest, waits, next,
      next-leaving, next-boards]
    gaps:
      - { from: created, to: leaving, between: [0s, 1s] }
      - { from: leaving, to: ended, between: [2s, 5s] }
      - { from: ended, to: boards, between: [0s, 2s] }
    never: [modest-boards]
hints:
  only-lower:
    - >-
      How does the victim's priority compare with the new Pod's?
    - >-
      A Pod may preempt only Pods of strictly lower priority. Otherwise, equals
      could evict each other forever (lesson preemption-and-profiles, idea 1).
    - >-
      Keep the Pods for which (spec.priority ?? 0) is less than the new Pod's.
      Use < and not <=.
  boards-after-them:
    - >-
      Would the Pod pass your filter on this node if every lower-priority Pod
      were gone?
    - >-
      Do the dry run with the filter, because taints, labels and host ports
      matter too (lesson preemption-and-profiles, idea 2). A disruption budget
      makes a node less attractive, but never rules it out (lesson
      preemption-and-profiles, idea 4).
    - >-
      Split on.pods by priority alone, without skipping any for their phase or
      namespace, or because they are terminating. Call filter(pod, { ...on,
      pods: stay }). Skip the node if it returns a reason, and otherwise treat
      it as a candidate.
  none-too-many:
    - >-
      Would the new Pod still fit if one of your victims stayed?
    - >-
      Remove all the lower-priority Pods first, then try to put each one back.
      Don't stop at the first that fails to fit (lesson preemption-and-profiles,
      idea 2).
    - >-
      Keep a list of the Pods that stay. For each removed Pod, call filter with
      that Pod added to the list. If it returns undefined, keep the Pod in the
      list. Otherwise, it is a victim.
  least-harm:
    - >-
      Did you pick the wrong node, or the wrong victims on the right node?
    - >-
      On one node, the Pods that you put back first are the most likely to stay
      (lesson preemption-and-profiles, idea 2). Between nodes, each criterion
      only breaks ties in the earlier ones (lesson preemption-and-profiles, idea
      3).
    - >-
      Sort by priority and then start time, and move the Pods from overBudget to
      the front. Give each node an array of five numbers, computed from its
      actual victims, in which lower is better (negate the start time). The
      first difference between two arrays decides.
  never-means-never:
    - >-
      Is this Pod allowed to preempt at all?
    - >-
      A Pod can have a high priority and still opt out of preemption (lesson
      preemption-and-profiles, idea 1).
    - >-
      If pod.spec.preemptionPolicy is 'Never', return undefined before you look
      at any node.
beyond: >-
  Some workloads, such as distributed training jobs, are useful only if all of
  their Pods run at once. How would you change `choose` to make space for five
  Pods together, or evict nothing?
earlier: [scheduler-filter, scheduler-score, scheduler-queue]
real: >-
  To run your scheduler in a real cluster, use `npx clusterwright attach
  scheduler-preempt --scheduler-name ferry-scheduler`. Use a disposable cluster,
  because your code will evict Pods, including ones that other schedulers
  placed.
shop:
  name: scheduler
  part: preempt
  from: 8s
  run: 50s
  steps:
    - at 0s join node-2
    - at 2s kubectl apply -f stalls.yaml
    - at 10s kubectl apply -f urgent-counters.yaml
    - at 12s traffic passengers to tickets rate=1/s
  deeds: [evicts, evicts, places, places]
  then: [opens]
  says: >-
    Low-priority Pods had filled the cluster. It preempted two of them to make
    room for the ticket service, which has served {sold} since.
