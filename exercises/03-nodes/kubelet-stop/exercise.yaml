slug: kubelet-stop
number: 13
title: Stop a Pod gracefully
summary: Run preStop hooks and stop the containers within the grace period.
slot: kubelet/node-1
file: kubelet.ts
figure: graceful-end/grace-period
entry: terminatePod
minutes: 75
points: 25
lessons: [graceful-end]
task: |
  Deleting a Pod only sets its `deletionTimestamp`. The rest is the kubelet's
  job. Write the function that gives the containers time to finish their work,
  records how they ended, and then removes the Pod object.

  ```ts
  export async function terminatePod(
    pod: v1.Pod, ctx: LastContext,
  ): Promise<void>;
  ```

  The harness calls `terminatePod` when the Pod is marked for deletion, and
  keeps calling it until the object is gone. Your kubelet can crash at any
  point, so a call may find that some of the work is already done.

  For example, a Pod with a grace period of 15 s is deleted at 12 s, so its
  deadline is 27 s. Its container's `preStop` hook takes 9 s. At 21 s you call
  `stopContainer` with the remaining 6 s. The container ignores SIGTERM, so the
  runtime kills it at 27 s. You stop the sandbox, report the phase `Failed`, and
  delete the object.

  A second delete request can shorten the grace period. A call that is already
  running can keep its first deadline. The real kubelet records the shorter
  period, but doesn't interrupt a stop that is in progress either.
steps:
  - title: Stop each container within the grace period
    checks: [asks-first, keeps-the-deadline]
    text: |
      `cri.preStop(id, container, withinMs)` runs a container's hook, if it has
      one. `cri.stopContainer(id, container, graceMs)` sends SIGTERM, and then
      SIGKILL after `graceMs`. Write a helper that does both for one container,
      and run it for all of them with `Promise.all`.

      For example, with a grace period of 6 s and a hook that would take 60 s,
      the hook is cut off at 6 s and the container then gets 2 s.
    rules:
      forgets-the-init: >-
        Stop every container that is running, including init containers and
        sidecars.
      ignores-grace-override: >-
        The deadline is `metadata.deletionGracePeriodSeconds` after
        `terminatePod` is called. That can differ from the Pod's
        `terminationGracePeriodSeconds`.
      time-since-the-start: >-
        Measure time with `ctx.clock.now()`. It isn't a date, so you can't
        compare it with `deletionTimestamp`.
      skips-the-hook: >-
        Run a container's `preStop` hook, and wait for it, before you stop the
        container.
      unlimited-hook: >-
        Limit the hook to the time that is left until the deadline.
      grace-after-the-hook: >-
        Give `stopContainer` the time that is left after the hook.
      no-minimum: >-
        Always give `stopContainer` at least 2 s, even if the deadline has
        passed.
      goes-on-without-it: >-
        If a runtime call fails, don't go on to the later steps. Let the error
        propagate, and you are called again.
  - title: Stop the sidecars last
    checks: [sidecars-last]
    text: |
      A sidecar is an init container with `restartPolicy: Always`, which
      `isSidecar` from `#engine` recognizes. It provides something that the app
      needs until it exits, such as a proxy.

      For example, a Pod has the sidecars `pilot` and `radio`, in that order,
      and the app container `ship`. You stop `ship`, then `radio`, and then
      `pilot`, all with the same deadline.
    rules:
      one-by-one: >-
        Stop all the containers that aren't sidecars at the same time.
      sidecars-too: >-
        Stop a sidecar only after all the containers that aren't sidecars have
        exited.
      in-order: >-
        Stop the sidecars one at a time, in the reverse of their order in the
        spec.
      dead-sidecar-breaks-chain: >-
        Skip a sidecar that isn't running, but keep the order for the others.
      waits-for-sidecars: >-
        `syncPod` must start each sidecar in its turn, and move on once it is
        running. The starter's version does. If you continue from your own file,
        add that.
  - title: Report the final phase
    checks: [last-words-first]
    text: |
      A Job controller needs to know how its Pod ended, and can only find out
      while the object exists. In this stage, `ctx.report` resolves once the
      status is stored.

      For example, if `web` exits with code 0 but `sleeper` has to be killed,
      you report `{ phase: 'Failed', ready: false }`.
    rules:
      without-a-word: >-
        Once no container is running, report the Pod's final phase.
      all-is-well: >-
        The phase is `Succeeded` if every app container exited with code 0. It
        is `Failed` if any exited with another code, or never started.
      sidecars-count: >-
        The exit codes of sidecars don't affect the phase.
      does-not-await-its-words: >-
        Wait until the status is stored before you delete the object.
  - title: Remove the Pod
    checks: [leaves-nothing, one-final-delete]
    text: |
      Other components take a missing Pod object to mean that none of its
      containers is running. A StatefulSet, for example, then creates a new Pod
      with the same name and the same disk. So the delete comes last, through
      `ctx.client.pods.delete(keyOf(pod), options)`.
    rules:
      object-first: >-
        Delete the object only after every container has exited.
      keeps-the-address: >-
        Before the delete, stop the sandbox with `cri.stopPodSandbox`, if there
        is one.
      waits-for-the-unborn: >-
        Delete the object within 8 s of the last container's exit. Don't wait
        for a container that never started.
      asks-once-more: >-
        Pass `gracePeriodSeconds: 0`, or the object stays.
      by-name: >-
        Pass `preconditions: { uid }`, because a new Pod may have taken the
        name.
choices: |
  A sidecar's hook may run right away, as in the real kubelet, or when it is
  that sidecar's turn. You can stop the sandbox before or after you report the
  phase. After a crash or an error, you may give the whole grace period again,
  as the real kubelet does, or only the time left until `deletionTimestamp`. For
  that, `parseTime(ctx.clock.microDate())` is the current date in milliseconds.
todos:
  - Stop each container within the grace period
  - Stop the sidecars last
  - Report the final phase
  - Remove the Pod
# clock.now() counts from the cluster's start, while timestamps use the
# present-day epoch below. An answer that confuses the two is off by decades.
scenarios:
  # Besides the Pods in quay.yaml, a new Pod reuses the name of a deleted one,
  # and the runtime refuses to stop one sandbox.
  - name: ways-to-go
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 50s
    seeds: [1, h1]
    steps:
      - at 2s kubectl apply -f quay.yaml
      - at 12s kubectl delete pod polite deaf busy slow early --wait=false
      - at 12s kubectl delete pod tight --wait=false
      - at 12s kubectl delete pod patient --grace-period=8 --wait=false
      - at 23s refuse cri.stopPodSandbox of kubelet/node-1 with 500 once
      - at 28s kubectl run tight --image=busybox:1.36 --command -- sleep 3600
      - at 34s kubectl delete pod tight --grace-period=6 --wait=false
  # In the last Pod, the runtime refuses to stop the sidecar once.
  - name: sidecars
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 60s
    seeds: [1, h1]
    steps:
      - at 2s kubectl apply -f convoy.yaml
      - at 2s kubectl apply -f escort.yaml
      - at 12s exit flaky code=1
      - at 15s kubectl delete pod convoy --wait=false
      - at 17s exit flaky code=1
      - at 20s kubectl delete pod escort -n kube-public --wait=false
      - at 22s kubectl apply -f tender.yaml
      - at 33s kubectl delete pod tender --wait=false
      - at 35s refuse cri.stopContainer of kubelet/node-1 with 500 once
  # The kubelet is killed after each step of stopping a Pod. The last crash
  # leaves a container that was created but never started.
  - name: killed-anywhere
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 75s
    seeds: [1, h1]
    steps:
      - at 2s kubectl run web --image=nginx:1.27
      - at 2s kubectl run deaf --image=busybox:1.36 --command -- sleep 3600
      - at 12s crash kubelet/node-1 after cri.stopContainer
      - at 12s kubectl delete pod web --wait=false
      - at 15s start kubelet/node-1
      - at 15s crash kubelet/node-1 after cri.stopPodSandbox
      - at 22s start kubelet/node-1
      - at 22s crash kubelet/node-1 before pods.delete
      - at 30s start kubelet/node-1
      - at 36s kubectl delete pod deaf --grace-period=20 --wait=false
      - at 40s crash kubelet/node-1 after cri.createContainer
      - at 40s kubectl run unborn --image=nginx:1.27
      - at 43s kubectl delete pod unborn --grace-period=5 --wait=false
      - at 45s start kubelet/node-1
  # The container runtime crashes while stopping a container, and a Pod's final
  # status update is lost.
  - name: in-bad-times
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 75s
    seeds: [1, h1]
    steps:
      - at 2s kubectl run web --image=nginx:1.27
      - at 2s kubectl apply -f pair.yaml
      - at 12s lose request of pods/status.patch of kubelet/node-1 once
      - at 12s kubectl delete pod web --wait=false
      - at 14s kubectl delete pod pair --wait=false
      - at 17s crash container-runtime/node-1
      - at 18s start container-runtime/node-1
checks:
  - { id: asks-first, points: 2, on: all }
  - { id: keeps-the-deadline, points: 5, on: all }
  - { id: sidecars-last, points: 3, on: all }
  - { id: leaves-nothing, points: 3, on: all }
  - { id: last-words-first, points: 4, on: all }
  - { id: one-final-delete, points: 4, on: all }
outcomes: { points: 4, with_checks: true }
witness: asks-first
starter_fails: [asks-first, one-final-delete]
earlier: [kubelet-start, kubelet-restart, kubelet-probe]
hints:
  asks-first:
    - >-
      Did this container get a chance to shut down cleanly?
    - >-
      Every running container, even an init container, gets its preStop hook,
      then a stop signal, and at least two seconds before SIGKILL (lesson
      graceful-end, idea 2).
    - >-
      For each running container in initContainers and containers, await
      cri.preStop and then cri.stopContainer. Never pass less than 2000 as
      graceMs.
  keeps-the-deadline:
    - >-
      When does this Pod's grace period end, and how much of it was left for
      each call?
    - >-
      The hook and the stop signal share one grace period, which the delete
      request can override. If a stop fails, the container must still get its
      grace period (lesson graceful-end, idea 2).
    - >-
      Compute the deadline once, as clock.now() + deletionGracePeriodSeconds *
      1000. Pass Math.max(deadline - clock.now(), 2000) to both preStop and
      stopContainer, for every running container, and don't catch their errors.
  sidecars-last:
    - >-
      Which containers does the app still need while it shuts down, and which
      can stop together?
    - >-
      Sidecars start before the app and keep running beside it. They stop after
      it, in reverse order. The other containers don't wait for each other.
    - >-
      Await Promise.all for the containers that aren't sidecars, then await each
      sidecar in a loop over the reversed list. In syncPod, continue past a
      sidecar that is running.
  leaves-nothing:
    - >-
      What was still on the node when the Pod object disappeared?
    - >-
      The object goes last, after the containers have exited and the sandbox has
      released the Pod's IP address (lesson graceful-end, idea 3).
    - >-
      Await every stopContainer, then await cri.stopPodSandbox, and only then
      delete the object.
  last-words-first:
    - >-
      How would a Job controller find out whether this Pod succeeded?
    - >-
      The final phase comes from the exit codes of the app containers, and must
      be stored while the object still exists (lesson graceful-end, idea 3).
    - >-
      After the containers have stopped, call cri.list() again. The phase is
      Succeeded only if every container in spec.containers has exitCode 0. Await
      ctx.report before you delete.
  one-final-delete:
    - >-
      Which component finally removes the Pod object, and how does its request
      differ from the user's?
    - >-
      The kubelet does, as soon as nothing is running, with no grace period and
      with the Pod's uid (lesson graceful-end, idea 3).
    - >-
      As the last step, call client.pods.delete(keyOf(pod), {
      gracePeriodSeconds: 0, preconditions: { uid } }). Wait only for containers
      whose state is 'running'.
beyond: >-
  A second delete request can shorten the grace period while you are waiting for
  a container. How would your kubelet notice, and what would it have to tell the
  runtime?
real: >-
  Run `npx clusterwright attach kubelet-stop` to add a node with your kubelet to
  a real cluster. The machine is simulated, and the node and its Pods are
  removed when you stop.
shop:
  name: kubelet
  part: stop
  slot: kubelet/node-2
  from: 13s
  run: 70s
  steps:
    - at 0s kubectl apply -f tickets.yaml
    - at 1s join node-2
    - at 3s kubectl apply -f counter.yaml
    - at 5s traffic passengers to tickets rate=1/s
    - at 15s kubectl delete pod tickets-c --wait=false
    - at 22s kubectl apply -f counter.yaml
  deeds: [removes, opens]
  says: >-
    It let {old} shut down gracefully, removed it, and started its replacement.
    Since then, the new Pod has served {there}.
