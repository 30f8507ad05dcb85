slug: node-evict
number: 16
title: Evict Pods from tainted nodes
summary: Delete each Pod when its toleration runs out.
slot: taint-eviction-controller
file: node-controller.ts
figure: node-death/failure-timeline
entry: runEviction
minutes: 60
points: 25
lessons: [node-death, mass-failure]
task: |
  A `NoExecute` taint tells the Pods on a node to leave, and each Pod's
  tolerations say how long it may stay. Write the taint eviction controller,
  which keeps a timer for each Pod and deletes the Pod when its time is up.

  ```ts
  export function deadline(
    pod: v1.Pod, taints: readonly v1.Taint[], since: Millis,
  ): Millis | 'now' | 'never';
  export async function runEviction(ctx: ComponentContext): Promise<void>;
  ```

  `deadline` works out when a Pod has to go, given its node's `NoExecute` taints
  and the time `since` at which its timer started. `runEviction` is the
  controller. The starter already sets up its informers and its work queue. Its
  reconcile function returns `{ requeueAfterMs }`, which makes the queue call it
  again at the deadline.

  For example, node-2 gets the taint `maintenance:NoExecute` at 10 s. A Pod
  without a matching toleration is deleted right away. A Pod with
  `tolerationSeconds: 30` is deleted at 40 s, unless the taint is removed first.
  A Pod whose toleration has no `tolerationSeconds` stays.

  The real controller differs in two ways. It doesn't move a running timer when
  another taint with a different time limit is added. And it deletes Pods by
  name alone, whereas yours also checks the uid.
steps:
  - title: Evict Pods that don't tolerate a taint
    checks: [untolerated-at-once, forever-stays]
    text: |
      Start with the two cases that need no timer. In `deadline`,
      `tolerates(toleration, taint)` tells you whether a toleration matches a
      taint. In the starter's `evict` function,
      `await ctx.client.pods.delete(keyOf(pod))` is enough for now.

      For example, if a Pod tolerates only `maintenance`, and its node has the
      taints `maintenance` and `flood`, its deadline is `'now'`.
    rules:
      no-match-no-matter: >-
        If any taint has no matching toleration, `deadline` returns `'now'`, and
        the controller deletes the Pod within 2 s, whatever its phase.
      no-time-is-no-limit: >-
        A `tolerationSeconds` of 0 or less also means `'now'`.
      no-seconds-no-time: >-
        A toleration without `tolerationSeconds` has no time limit. If the Pod
        tolerates every taint that way, return `'never'`.
      never-evicts-a-name-twice: >-
        A new Pod with the name of one that you evicted is a different Pod, and
        may have to be evicted too.
  - title: Compute the deadline and keep a timer
    checks: [waits-its-time, cancels-on-return]
    text: |
      Finish `deadline`, and then make the reconcile function remember each
      Pod's `since`. It can't use the current time on every call, or the
      deadline would keep moving away.

      For example, a Pod tolerates `maintenance` for 20 s and `flood` for 60 s.
      If its node has both taints and `since` is 10000, `deadline` returns
      30000.
    rules:
      any-match-counts: >-
        For each taint, only the first matching toleration in the Pod's list
        counts.
      longest-counts: >-
        The deadline is `since` plus the shortest `tolerationSeconds` among the
        tolerations that count, converted to milliseconds.
      uses-the-eviction-api: >-
        Delete the Pod at its deadline or up to 2 s later. Use `delete`, not the
        Eviction API, which a PodDisruptionBudget could block.
      takes-a-date-for-a-time: >-
        `since` comes from `ctx.clock.now()`. Don't use the taint's `timeAdded`.
      one-clock-per-node: >-
        Each Pod has its own timer, which starts when you first see that Pod on
        a tainted node. A Pod that arrives after the taint gets its full time.
      hears-changes-only: >-
        When the controller starts, it starts timers for the Pods that are
        already on tainted nodes.
      restarts-on-second-taint: >-
        Neither another taint nor an update to the Pod restarts a running timer.
      for-ever-takes-time: >-
        No timer runs while the deadline is `'never'`. If another taint or a
        change to the Pod's tolerations then sets a time limit, count from that
        moment.
      never-cancels: >-
        If the taints are removed before the deadline, don't delete the Pod.
      never-forgets-the-start: >-
        If the node is tainted again later, the Pod gets its full time again.
      swallows-every-error: >-
        If a request fails or times out, try again within 2 s. The queue does
        that for you when the reconcile function throws.
      one-worker: >-
        When several Pods are due at the same time, a slow or lost request for
        one of them must not delay the others.
  - title: Record why the Pod was evicted
    checks: [says-then-deletes]
    text: |
      A user whose Pod disappears will want to know why. Record an Event, and
      add a condition to the Pod. A strategic merge patch merges conditions by
      `type`:

      ```ts
      ctx.client.events.event(pod, 'Normal', reason, message);
      await ctx.client.pods.patch(
        key,
        { strategic: { status: { conditions: [condition] } } },
        { subresource: 'status' },
      );
      ```
    rules:
      no-event: >-
        Before the delete, record an Event about the Pod with the reason
        `TaintManagerEviction`.
      tells-when-the-clock-starts: >-
        Record that Event when you evict the Pod, not when its timer starts.
      deletes-without-a-word: >-
        Give the Pod a condition with `type: 'DisruptionTarget'`,
        `status: 'True'`, and the `reason` and `message` from `WHY` in
        `contract.ts`.
      does-not-await-the-condition: >-
        Delete the Pod only after that write has succeeded.
      wipes-other-conditions: >-
        Keep the Pod's other conditions.
  - title: Delete only the Pod that you meant
    checks: [right-pod]
    text: |
      Your cache can be stale, and a request can be slow. By the time a request
      for `default/web` arrives, that Pod may have been replaced by a new one
      with the same name. If the request includes the old Pod's uid, the API
      server rejects it.
    rules:
      deletes-by-name: >-
        Pass `{ preconditions: { uid } }` to `delete`.
      condition-by-name: >-
        Put `metadata: { uid }` in the status patch too.
      forces-the-delete: >-
        Don't force the deletion with `gracePeriodSeconds: 0`. The Pod gets its
        own grace period.
choices: |
  You can replace the starter's queue with timers or with polling, as long as
  you meet the 2 s limit. A `resourceVersion` is as good as a uid for
  identifying a Pod in a request. Instead of `'now'`, `deadline` may return any
  time that isn't later than `since`. The Event's type and message are up to
  you.
todos:
  - Compute the deadline
  - Keep a timer for each Pod
  - Cancel the timer
  - Evict the Pod
scenarios:
  # Asks deadline about all ways to bear one taint or two, and needs no Pod.
  - name: questions
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 1s
    seeds: [1]
    steps:
      - at 0s kubectl annotate node node-1 clusterwright/questions=all
  # All that a node's owner can do with taints, on three nodes at once.
  - name: maintenance
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 98s
    seeds: [1, h1]
    steps:
      - at 0s kubectl apply -f two-taints.yaml
      - at 0s kubectl apply -f one-taint.yaml
      - at 0s kubectl apply -f bare.yaml
      - at 0s kubectl apply -f second-taint.yaml
      - at 10s kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"maintenance","effect":"NoExecute"},{"key":"flood","effect":"NoExecute"}]}}'
      - at 10s kubectl patch node node-2 -p '{"spec":{"taints":[{"key":"maintenance","effect":"NoExecute"}]}}'
      - at 10s kubectl patch node node-3 -p '{"spec":{"taints":[{"key":"maintenance","effect":"NoExecute"}]}}'
      - at 14s kubectl label pod thirty seen=yes
      - at 20s kubectl apply -f newcomer.yaml
      - at 22s kubectl apply -f bare.yaml
      - at 25s kubectl patch node node-3 -p '{"spec":{"taints":[{"key":"maintenance","effect":"NoExecute"},{"key":"flood","effect":"NoExecute"}]}}'
      - at 45s kubectl patch node node-2 -p '{"spec":{"taints":null}}'
      - at 53s kubectl patch node node-2 -p '{"spec":{"taints":[{"key":"slow","effect":"PreferNoSchedule"}]}}'
      - at 55s kubectl patch node node-2 -p '{"spec":{"taints":[{"key":"maintenance","effect":"NoExecute"}]}}'
      - at 63s kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"maintenance","value":"planned","effect":"NoExecute"}]}}'
      - at 64s kubectl apply -f changes.yaml
      - at 67s kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"maintenance","value":"planned","effect":"NoExecute"},{"key":"flood","effect":"NoExecute"}]}}'
      - at 71s kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"maintenance","value":"planned","effect":"NoExecute"}]}}'
      - at 77s kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"maintenance","value":"planned","effect":"NoExecute"},{"key":"flood","effect":"NoExecute"}]}}'
      - at 80s kubectl patch pod limited-later --type=json -p '[{"op":"add","path":"/spec/tolerations/0/tolerationSeconds","value":5}]'
      - at 91s kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"maintenance","value":"urgent","effect":"NoExecute"},{"key":"flood","effect":"NoExecute"}]}}'
  # Nobody is deleted. The controller sees a first taint go in time, and is
  # paused while a second one goes and a Pod's time runs out. That it went is the
  # first news when it goes on: whatever wakes it then, it can know.
  - name: back-from-silence
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 105s
    seeds: [1, h1]
    steps:
      - at 0s kubectl apply -f stays.yaml
      - at 5s crash kubelet/node-2
      - at 10s kubectl patch node node-3 -p '{"spec":{"taints":[{"key":"maintenance","effect":"NoExecute"}]}}'
      - at 29s kubectl patch node node-3 -p '{"spec":{"taints":null}}'
      - at 50s kubectl patch node node-3 -p '{"spec":{"taints":[{"key":"flood","effect":"NoExecute"}]}}'
      - at 62s pause taint-eviction-controller for 35s
      - at 64s kubectl patch node node-3 -p '{"spec":{"taints":null}}'
      - at 75s start kubelet/node-2
  # The write of a condition gets lost: who did not wait for its answer deletes
  # without a word, and who does not try again deletes nobody. Later the
  # controller is replaced by one that finds taint and Pod there.
  - name: lost-request
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 100s
    seeds: [1, h1]
    steps:
      - at 0s kubectl apply -f kiosk.yaml
      - at 10s kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"maintenance","effect":"NoExecute"}]}}'
      - at 20s lose request of pods/status.* of taint-eviction-controller once
      - at 64s kubectl apply -f late.yaml
      - at 66s replace taint-eviction-controller
  # A silent node, on which no Pod's end is confirmed, and the usual five
  # minutes. They go on while the controller is paused.
  - name: default-pods
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 365s
    seeds: [1, h1]
    steps:
      - at 0s kubectl apply -f default-pods.yaml
      - at 5s crash node-2
      - at 150s pause taint-eviction-controller for 40s
checks:
  - { id: forever-stays,       points: 2, on: all }
  - { id: waits-its-time,      points: 5, on: all }
  - { id: untolerated-at-once, points: 2, on: all }
  - { id: cancels-on-return,   points: 3, on: all }
  - { id: right-pod,           points: 2, on: all }
  - { id: says-then-deletes,   points: 3, on: all }
outcomes: { points: 4, with_checks: true }
witness: untolerated-at-once
starter_fails: [untolerated-at-once, waits-its-time]
recordings:
  - name: node-failure
    scenario: default-pods
    points: 3
    steps: [unknown, no-schedule, no-execute, condition, deleted, replacement]
    gaps:
      - { from: crash, to: unknown, between: [40s, 60s] }
      - { from: unknown, to: no-execute, between: [0s, 1s] }
      - { from: no-execute, to: deleted, between: [300s, 302s] }
      - { from: deleted, to: replacement, between: [0s, 2s] }
  - name: node-flap
    scenario: back-from-silence
    points: 1
    steps: [unknown, no-schedule, no-execute, back, no-execute-gone]
    gaps:
      - { from: crash, to: unknown, between: [40s, 60s] }
    never: [deleted]
earlier: [node-heartbeat, node-taint]
hints:
  waits-its-time:
    - >-
      Which toleration sets this Pod's time limit, when did its timer start, and
      did anything hold up the delete?
    - >-
      For each taint the first matching toleration counts, and the shortest of
      those sets the limit. Each Pod has its own timer, which keeps running
      until the taints are gone (lesson node-death, idea 4).
    - >-
      Store since with the Pod's uid the first time its deadline is not 'never',
      and remove the entry when it is 'never' again. Return since + seconds *
      1000 from deadline. Keep several workers, and let errors other than
      NotFound propagate, so that the queue retries.
  untolerated-at-once:
    - >-
      What should happen if one of the taints matches none of the Pod's
      tolerations?
    - >-
      A single taint that isn't tolerated, or is tolerated for 0 seconds, is
      enough to evict the Pod immediately (lesson node-death, idea 4).
    - >-
      Loop over the taints, and return 'now' if one has no matching toleration.
      Use ?? rather than || for tolerationSeconds. Then call
      ctx.client.pods.delete in evict, and track Pods by uid, not by name.
  forever-stays:
    - >-
      What does a toleration mean if it has no time limit?
    - >-
      It tolerates the taint indefinitely. That is how a DaemonSet's Pods stay
      on an unreachable node (lesson node-death, idea 4).
    - >-
      Treat a missing tolerationSeconds as Infinity, and return 'never' if the
      shortest time is Infinity.
  cancels-on-return:
    - >-
      When the Pod's time is up, is the node still tainted?
    - >-
      Removing the taint cancels the eviction, so decide from the node's current
      taints, not from a deadline that you stored (lesson mass-failure, idea 6).
    - >-
      Read the Node and the Pod from the informers on every reconcile. If there
      is no NoExecute taint, forget the Pod's timer and return.
  says-then-deletes:
    - >-
      If a user describes the Pod while it is terminating, what tells them why?
    - >-
      The Event and the DisruptionTarget condition belong to the eviction
      itself, and both come before the delete (lesson node-death, idea 5).
    - >-
      In evict, record the Event, then await a strategic patch of the status
      subresource that adds the condition with ...WHY, and only then delete the
      Pod.
  right-pod:
    - >-
      What if the Pod is replaced by another one with the same name while your
      request is on its way?
    - >-
      Names are reused but uids are not, and the API server can compare the uid
      for you. A forced delete removes the Pod while its containers may still be
      running (lesson mass-failure, idea 5).
    - >-
      Pass { preconditions: { uid } } to delete, and add metadata: { uid } to
      the patch. Leave out gracePeriodSeconds.
beyond: >-
  Force-delete the Pods on a node that has the taint
  `node.kubernetes.io/out-of-service`. What must an administrator be sure of
  before adding that taint?
real: >-
  Run `npx clusterwright attach node-evict` against a cluster whose controller
  manager was started with `--controllers=*,-taint-eviction-controller`.
shop:
  name: eviction controller
  part: eviction
  from: 18s
  run: 150s
  steps:
    - at 0s kubectl apply -f tickets.yaml
    - at 1s join node-2
    - at 8s kubectl patch deployment tickets -p '{"spec":{"replicas":3}}'
    - at 10s traffic passengers to tickets rate=1/s
    - at 22s crash node-2
  deeds: [evicts]
  then: [opens]
  says: >-
    It waited until the toleration of {old} on the failed node ran out, and then
    evicted it. {new} started on {machine} and has served {there}.
