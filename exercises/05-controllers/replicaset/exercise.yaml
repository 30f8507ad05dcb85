slug: replicaset
number: 17
title: Write the ReplicaSet controller
summary: Keep the right number of Pods, even with a stale cache.
slot: replicaset-controller
file: replicaset.ts
figure: replicas/stale-cache
entry: keepReplicas
minutes: 75
points: 25
lessons: [replicas]
task: |
  Write the reconcile function of the ReplicaSet controller, which keeps the
  requested number of Pods running. Counting Pods is easy. The hard part is that
  you count them in a cache, which doesn't yet show what you did a moment ago.

  ```ts
  export function keepReplicas(ctx: ComponentContext): Reconcile;
  ```

  `keepReplicas` is called once, when the controller starts. The function that
  it returns is called with a key such as `'default/web'` whenever that
  ReplicaSet or one of its Pods changes. Each such call is a sync.

  For example, a ReplicaSet has `replicas: 3` and owns three Pods: one is ready,
  one is `Pending`, and one is terminating. Two of them count, so you create one
  Pod, and report `replicas: 2` and `readyReplicas: 1` in the status. If the
  next sync comes before the new Pod is in your cache, it must not create
  another.

  `#engine` has the helpers that you need: `isActive`, `isPodReady`,
  `isTerminating`, `controllerOf`, `matches`, `parseTime` and `isNotFound`.

  The real controller does a little more. It honors `minReadySeconds` and the
  `pod-deletion-cost` annotation, and it rereads the ReplicaSet from the API
  server before it adopts a Pod. When it scales down, it also compares ready
  times and restart counts, and it counts the Pods on each node across the whole
  Deployment, or not at all if the ReplicaSet has no owner.
steps:
  - title: Create and delete Pods
    checks: [reaches-n, counts-the-living]
    text: |
      Compare the number of active Pods with `spec.replicas`, and make up the
      difference. With `replicas: 5` and 3 active Pods, create 2. With
      `replicas: 1`, delete 2. For now, it doesn't matter which ones.
    rules:
      never-scales-down: >-
        Within 5 seconds of any change, a ReplicaSet must have exactly
        `spec.replicas` active Pods. That number can be 0.
      counts-who-leaves: >-
        A terminating Pod isn't active. Replace it within 2 seconds, without
        waiting for it to disappear.
      forgets-the-finished: >-
        A Pod whose phase is `Succeeded` or `Failed` isn't active either.
        Replace it within 2 seconds too.
      swallows-the-refusal: >-
        If a create fails, throw the error at the end of the sync, so that the
        sync is retried with backoff.
      awaits-failed-delete: >-
        A delete that fails must be retried too, as must any other write.
      waits-for-vanished-pod: >-
        Replace a Pod even if it is deleted immediately after you created it,
        before any sync has seen it.
      waits-until-gone: >-
        Keep scaling while the Pods that you deleted earlier are still
        terminating.
  - title: Allow for a stale cache
    checks: [never-overshoots]
    text: |
      Your own writes can take up to a second to show up in `allPods`, the
      starter's Pod informer. Suppose that you create 3 Pods, and the next sync
      sees only the first. If it trusts the cache, it creates 2 more, and the
      ReplicaSet ends up with 5.

      The usual fix is to keep expectations, a record of the writes that you
      haven't seen yet. Store them by the ReplicaSet's UID, since a name can be
      reused. Add 1 to a counter before you send each create, and subtract 1
      when `allPods.onAdd` reports the Pod or the request fails. Likewise,
      remember each Pod that you delete until the cache shows it as terminating
      or gone. While a ReplicaSet has anything outstanding, don't create or
      delete its Pods. If the checks of the first step start to fail, you are
      probably waiting for something that will never arrive.
    rules:
      six-instead-of-three: >-
        Never create a Pod for a ReplicaSet that already has enough, including
        the Pods that aren't in your cache yet.
      replaces-for-ever: >-
        Create no Pods for a ReplicaSet that is being deleted.
  - title: Choose which Pods to delete
    checks: [removes-the-least]
    text: |
      When you scale down, delete the Pods that will be missed least. Compare
      them by the five criteria below, and go on to the next one only to break a
      tie.

      Suppose that `a` and `b` are ready on `node-1`, `c` is ready on `node-2`,
      and `d` has no node. To go from 4 replicas to 2, delete `d`, and then the
      newer of `a` and `b`.
    rules:
      youngest-first: >-
        First, delete Pods that have no `spec.nodeName`.
      goes-by-readiness-alone: >-
        Second, Pods whose phase isn't `Running`.
      crowds-before-readiness: >-
        Third, Pods that aren't ready.
      crowds-do-not-matter: >-
        Fourth, Pods on the node that has the most active Pods of this
        ReplicaSet.
      older-breaks-the-tie: >-
        Fifth, the newest Pods, by `metadata.creationTimestamp`.
      deletes-one-too-many: >-
        Delete only as many Pods as it takes to reach `spec.replicas`.
      chooses-among-all: >-
        Choose only among the active Pods. Leave finished Pods where they are.
      forces-deletion: >-
        Let Pods shut down gracefully. Don't set `gracePeriodSeconds` to 0.
      empties-a-set-that-goes: >-
        Don't delete the Pods of a ReplicaSet that is being deleted. That is the
        garbage collector's job.
  - title: Adopt and release Pods
    checks: [claims-fairly]
    text: |
      The selector says which Pods a ReplicaSet should own, and the owner
      references say which ones it does own. Bring the two into line before you
      count, using the starter's `adopt` and `release`.

      Say that a ReplicaSet with 3 replicas selects `app=ferry`. If a user
      relabels one of its Pods `app=dock`, you release that Pod and create a
      replacement. If they change the label back, you adopt the Pod again, which
      makes 4, so you delete one.
    rules:
      by-the-name: >-
        A ReplicaSet owns a Pod if the Pod's controller reference has the
        ReplicaSet's UID. A matching name isn't enough.
      never-adopts: >-
        Within 2 seconds, adopt any active Pod that matches the selector and has
        no controller.
      ignores-match-expressions: >-
        Use the whole of `spec.selector`, including `matchExpressions`, as
        `matches(selector, pod)` does.
      adopts-other-namespaces: >-
        Only adopt Pods in the ReplicaSet's own namespace.
      adopts-the-finished: >-
        Don't adopt a Pod that is finished or terminating.
      never-releases: >-
        Within 2 seconds, release any of your active Pods that no longer
        matches. Don't delete it.
      by-labels-alone: >-
        Never count, change or delete a Pod that has another controller,
        whatever its labels.
  - title: Report the status, and start slowly
    checks: [echoes]
    text: |
      Users and the Deployment controller both rely on the status. Write it with
      `ctx.client.replicaSets.updateStatus({ ...set, status })`. Each change to
      it triggers another sync, so skip the write if nothing has changed.

      Suppose that you need 9 more Pods, and a quota has room for 2. You create
      1, and then a batch of 2, of which one is rejected. You stop there, report
      the failure in the status, and throw the error. The other 6 requests are
      never sent.
    rules:
      says-nothing: >-
        Within 2 seconds of a change, set `status.replicas` to the number of
        active Pods.
      all-count-as-ready: >-
        Set both `readyReplicas` and `availableReplicas` to the number of those
        that are ready.
      stale-generation: >-
        Set `observedGeneration` to the ReplicaSet's `metadata.generation`.
      all-at-once: >-
        Create Pods in batches of 1, 2, 4 and so on, and stop after the first
        batch with an error. No more than 30 creates may be rejected in one
        scenario.
      no-word-of-refusals: >-
        While creates are being rejected, put the condition `FAILURE` from
        `contract.ts` in `status.conditions`.
      no-failure-message: >-
        Give that condition a `message`, such as the error's.
      failed-for-ever: >-
        Remove the condition when creates are no longer being rejected.
choices: |
  You can create Pods one at a time instead of in batches, and deal with the
  stale cache in any way that works. When you delete several Pods, you may count
  the Pods on each node once, or again after each deletion. Ties can go either
  way.

  You may record Events and set other status fields. No ReplicaSet in this
  exercise sets `minReadySeconds`.
todos:
  - Count only the active Pods
  - Create the missing Pods
  - Track the writes that the cache doesn't show yet
  - Choose and delete the surplus Pods
  - Adopt and release Pods
  - Write the status
budget: { requests: 800, turns: 200000 }
scenarios:
  - name: one-leaves
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 14s
    seeds: [1, h1]
    steps:
      - at 0s kubectl apply -f ferry.yaml
      - at 5s kubectl get pods -o name | head -n 1 | xargs kubectl delete --wait=false
  # The last steps test the controller's expectations after a restart, and after
  # a create is rejected in the middle of a batch.
  - name: late-news
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 31s
    seeds: [1, h1]
    steps:
      - at 0s slow pods.watch of replicaset-controller by 900ms
      - at 0s kubectl apply -f ferry.yaml
      - at 5s kubectl scale rs ferry --replicas=6
      - at 10s kubectl scale rs ferry --replicas=2
      - at 18s kubectl get pods -o name | head -n 1 | xargs kubectl delete --wait=false
      - at 20s replace replicaset-controller
      - at 22s kubectl scale rs ferry --replicas=4
      - at 26s kubectl create quota few --hard=pods=6
      - at 27s kubectl scale rs ferry --replicas=9
      - at 27030ms kubectl delete quota few
  # Deletions within 2 s of each other are graded as one choice, so the
  # scale-downs are more than 2 s apart. While those Pods start, another
  # ReplicaSet is scaled beyond a quota and back.
  - name: too-many
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 30s
    seeds: [1, h1]
    steps:
      - at 0s fail pull of ferry/lost:1.0
      - at 0s kubectl apply -f quay-pods.yaml
      - at 0s kubectl apply -f ferry.yaml
      - at 2s kubectl create quota few --hard=pods=3
      - at 3s kubectl scale rs ferry --replicas=4
      - at 4500ms kubectl scale rs ferry --replicas=3
      - at 7s kubectl delete rs ferry --wait=false
      - at 7s kubectl delete quota few
      - at 13s kubectl apply -f young.yaml
      - at 15s kubectl apply -f quay.yaml
      - at 17s kubectl scale rs quay --replicas=7
      - at 19500ms kubectl scale rs quay --replicas=6
      - at 22s kubectl scale rs quay --replicas=5
      - at 24500ms kubectl scale rs quay --replicas=3
      - at 27s kubectl scale rs quay --replicas=2
  - name: strangers
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 26s
    seeds: [1, h1]
    steps:
      - at 0s kubectl create namespace island
      - at 0s kubectl apply -f strays.yaml
      - at 1s kubectl apply -f elsewhere.yaml
      - at 3s kubectl delete pod leaving --wait=false
      - at 4s kubectl apply -f ferry.yaml
      - at 14s kubectl label pod stray app=dock --overwrite
      - at 17s kubectl apply -f liner.yaml
      - at 19s kubectl label pod stray app=ferry --overwrite
      - at 22s kubectl set image rs/ferry '*=nginx:1.28'
      - at 22s kubectl patch rs ferry -p '{"spec":{"template":{"metadata":{"labels":{"tide":"high"}}}}}'
  - name: refused
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 40s
    seeds: [1, h1]
    steps:
      - at 0s kubectl apply -f ferry.yaml
      - at 4s kubectl create quota few --hard=pods=3
      - at 5s kubectl scale rs ferry --replicas=12
      - at 12s kubectl delete quota few
      - at 20s crash replicaset-controller
      - at 21s kubectl scale rs ferry --replicas=4
      - at 23s start replicaset-controller
      - at 32s kubectl delete rs ferry --cascade=foreground --wait=false
  # A new Pod is deleted before the response to its create arrives, so no sync
  # ever finds it in the cache. Later, a delete fails. Then deletes, status
  # writes, a release and an adoption each fail for long enough that no other
  # event triggers the retry. pier has to choose among unready Pods.
  - name: short-lived
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 42s
    seeds: [1]
    steps:
      - at 0s kubectl apply -f ferry.yaml
      - at 4s slow pods.create of replicaset-controller by 800ms after the write once
      - at 4s kubectl scale rs ferry --replicas=4
      - at 4400ms kubectl delete pods --selector=app=ferry --grace-period=0 --force
      - at 10s refuse pods.delete of replicaset-controller with 500 once
      - at 10s kubectl scale rs ferry --replicas=2
      - at 17s refuse pods.delete of replicaset-controller with 500
      - at 17s kubectl scale rs ferry --replicas=1
      - at 17200ms restore pods.delete
      - at 23s kubectl apply -f pier.yaml
      - at 29s refuse replicasets/status.* of replicaset-controller with 500
      - at 29s kubectl patch rs ferry -p '{"spec":{"template":{"metadata":{"labels":{"tide":"low"}}}}}'
      - at 29200ms restore replicasets/status.*
      - at 30s kubectl scale rs pier --replicas=4
      - at 33s refuse pods.patch of replicaset-controller with 500
      - at 33s kubectl label pod pier-e app=dock --overwrite
      - at 33300ms restore pods.patch
      - at 38s refuse pods.patch of replicaset-controller with 500
      - at 38s kubectl label pod pier-e app=ferry --overwrite
      - at 38200ms restore pods.patch
  - name: rollout
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 30s
    seeds: [1, h1]
    steps:
      - at 0s kubectl apply -f rollout.yaml
      - at 8s kubectl set env deploy/web V=2
      - at 20s kubectl scale deploy/web --replicas=6
      - at 25s kubectl scale deploy/web --replicas=2
checks:
  - { id: reaches-n,         points: 4, on: all }
  - { id: never-overshoots,  points: 5, on: all }
  - { id: counts-the-living, points: 3, on: all }
  - { id: claims-fairly,     points: 3, on: all }
  - { id: removes-the-least, points: 3, on: all }
  - { id: echoes,            points: 3, on: all }
outcomes: { points: 4, with_checks: true }
witness: reaches-n
starter_fails: [reaches-n]
recordings:
  - name: replicaset-selfheal
    scenario: one-leaves
    steps: [deleted, created, gone]
    gaps:
      - { from: deleted, to: created, between: [0s, 1s] }
  - name: deployment-rollout
    scenario: rollout
    steps: [set, pod, available, new-set, new-pod, old-goes, all-new]
    gaps:
      - { from: new-set, to: new-pod, between: [0s, 1s] }
hints:
  reaches-n:
    - >-
      When the number of Pods is wrong, what could stop your next sync from
      fixing it?
    - >-
      Every sync should compare the active Pods with the desired number. A
      failed request is only retried if the sync throws. If you keep
      expectations, each one must end, even when its request fails or its Pod is
      deleted at once (lesson replicas, idea 3).
    - >-
      Create or delete the difference, and throw the first error after you write
      the status. Clear an expected create in `onAdd` or when the request fails.
      Clear an expected delete when the Pod is terminating or gone, or the
      request fails.
  never-overshoots:
    - >-
      Does your cache already show the Pods that you created in the previous
      sync?
    - >-
      Remember your own creates until the cache shows them, and don't scale that
      ReplicaSet in the meantime (lesson replicas, idea 3). A ReplicaSet that is
      being deleted needs no new Pods at all.
    - >-
      Keep a counter for each ReplicaSet's UID. Add 1 before each create, and
      subtract 1 when `onAdd` reports one of its Pods or the create fails. While
      the counter is above 0, skip creating and deleting.
  counts-the-living:
    - >-
      Which Pods do you count, and can all of them still serve? Or are you
      waiting for a Pod that has already arrived?
    - >-
      Only Pods that are neither terminating nor finished count (lesson
      replicas, idea 2). Also, the watch can report a new Pod before your create
      request returns.
    - >-
      Filter the Pods with `isActive` before you count them. If you keep
      expectations, record each one before you send the create.
  claims-fairly:
    - How do you decide which ReplicaSet a Pod belongs to?
    - >-
      The selector says which Pods a ReplicaSet may claim, and the UID in the
      controller reference says which it has claimed (lesson replicas, idea 1).
      You need to check both.
    - >-
      Go through the Pods in the ReplicaSet's namespace. Keep a Pod that you own
      if `matches(set.spec.selector, pod)`, and release it otherwise. Adopt an
      active, matching Pod that has no controller. Skip all others.
  removes-the-least:
    - >-
      Which Pods are candidates for deletion, how many have to go, and which
      would users miss least?
    - >-
      Delete Pods that aren't serving first, then those on crowded nodes, and
      then the newest (lesson replicas, idea 5). Only surplus active Pods may be
      deleted.
    - >-
      Give each active Pod a list of five numbers, one for each criterion, and
      sort by the first number that differs. Delete the surplus from the front
      of the list, with the default grace period.
  echoes:
    - >-
      What would a user learn from the ReplicaSet's status, and how many
      requests do you send once one has been rejected?
    - >-
      The status should reflect the active Pods after every sync, even one that
      fails. A slow start keeps the number of rejected creates small (lesson
      replicas, idea 4).
    - >-
      Stop creating at the first error, and keep that error. Build the status
      from the active Pods, with `FAILURE` only if there was an error. Write it
      if any field has changed, and then throw the error.
beyond: >-
  Add support for `minReadySeconds`, and for the annotation
  `controller.kubernetes.io/pod-deletion-cost`. What will trigger a sync when a
  Pod has been ready for long enough?
real: >-
  Start your cluster's controller manager with
  `--controllers=*,-replicaset-controller`, and run `npx clusterwright attach
  replicaset`.
shop:
  name: ReplicaSet controller
  part: ReplicaSet
  from: 12s
  run: 70s
  steps:
    - at 0s kubectl apply -f tickets.yaml
    - at 1s join node-2
    - at 8s kubectl patch deployment tickets -p '{"spec":{"replicas":3}}'
    - at 10s traffic passengers to tickets rate=1/s
    - at 20s kubectl get pods -o name | head -n 1 | xargs kubectl delete --wait=false
  deeds: [creates, creates, creates, creates]
  then: [opens]
  says: >-
    A Pod was deleted, and it created a replacement within {after}. {new}
    started on {machine} and has served {there} since.
