slug: kubelet-probe
number: 12
title: Run a container's probes
summary: Turn probe results into readiness changes and restarts.
slot: kubelet/node-1
file: kubelet.ts
figure: restarts-and-probes/probe-results
entry: probeLoop
minutes: 45
points: 20
lessons: [restarts-and-probes]
task: |
  A running process may be stuck, or still starting up, so the kubelet probes
  it. Write the loop that runs one probe on schedule, and decides when the
  results are consistent enough to act on.

  ```ts
  export async function probeLoop(
    kind: ProbeKind, probe: v1.Probe, target: Target, ctx: ComponentContext,
  ): Promise<void>;
  ```

  When a container starts, the harness calls `probeLoop` once for each of its
  startup, liveness and readiness probes. `await target.ask()` runs the probe,
  and returns `'success'` or `'failure'`. `target.tell(result)` reports your
  conclusion. The harness then updates the container's readiness, or kills it if
  a liveness or startup probe has failed.

  For example, a liveness probe has `initialDelaySeconds: 10`, `periodSeconds:
  5` and `failureThreshold: 3`, and the application hangs at 18 s. The probes at
  10 s and 15 s succeed, and those at 20 s, 25 s and 30 s fail. At 30 s you call
  `target.tell('failure')`.

  The real kubelet keeps one timer for each probe across container restarts. A
  container's first probe therefore runs at the next tick after the delay, which
  can be up to a period later. It also runs extra readiness probes while a
  container isn't ready.
steps:
  - title: Probe on schedule
    checks: [keeps-its-time]
    text: |
      Turn the starter's single probe into a loop that runs until
      `target.isOver`. The probe's fields are in seconds, but `ctx.clock.sleep`
      takes milliseconds.

      For example, with `initialDelaySeconds: 17` and `periodSeconds: 5`, you
      probe at 17 s, 22 s, 27 s and so on.
    rules:
      no-delay: >-
        Wait for `initialDelaySeconds` before the first probe, counted from the
        call to `probeLoop`.
      fixed-period: >-
        After that, probe every `periodSeconds`.
      asks-over-itself: >-
        Never start a probe while the previous one is still running.
      gives-up-on-readiness: >-
        Keep running a readiness probe however often it fails.
  - title: Wait for the startup probe
    checks: [startup-holds-back]
    text: |
      A liveness probe would keep killing a container that is slow to start, so
      liveness and readiness probes wait for the startup probe.
      `target.hasStarted` becomes true when the startup probe has passed, or
      right away if there is none.

      For example, if `hasStarted` becomes true at 31 s, a readiness probe with
      a period of 5 s first runs at 35 s.
    rules:
      asks-the-sleeping: >-
        Don't run a liveness or readiness probe while `target.hasStarted` is
        false.
  - title: Count consecutive results
    checks: [ready-follows, comes-back, restarts-the-dead]
    text: |
      A healthy server can miss a probe, so only a run of equal results counts.
      Until you call `tell`, a container counts as alive but not ready.

      For example, with `failureThreshold: 3`, the results failure, failure,
      success, failure, failure never lead to `tell('failure')`.
    rules:
      patient-with-the-dead: >-
        Call `tell('failure')` as soon as `failureThreshold` probes in a row
        have failed, and no earlier.
      first-success-counts: >-
        Call `tell('success')` as soon as `successThreshold` probes in a row
        have succeeded, and no earlier.
      success-only-decrements: >-
        One success resets the count of failures to zero, and one failure resets
        the count of successes.
      once-ready: >-
        Readiness can change any number of times. Report every change.
      started-in-silence: >-
        Report a startup probe's result too. That is what sets `hasStarted` for
        the other probes.
      one-count-a-probe: >-
        Each call to `probeLoop` has its own counts. A restarted container
        doesn't inherit any failures.
  - title: End the loop
    checks: [stops-in-time]
    text: |
      A restarted container gets new loops, so the old ones have to end.
      `target.isOver` becomes true when the container exits, which can happen
      while you sleep.
    rules:
      asks-the-dead: >-
        Don't probe once `target.isOver` is true.
      goes-on-without-it: >-
        Return within one period of `target.isOver` becoming true, even if you
        are still waiting for `hasStarted`. You don't have to cut the initial
        delay short.
      never-stops: >-
        Stop running a startup probe once it has passed.
choices: |
  The first probe may run up to a period after the initial delay, as in the real
  kubelet. You may call `tell` again with the same result, or only when the
  result changes. You may return after reporting a liveness or startup failure.
  The period can count from the start or from the end of the previous probe.
  After the startup probe passes, the other probes may run immediately or at
  their next tick. `target.ask()` applies `timeoutSeconds` for you.
todos:
  - Probe on schedule
  - Wait for the startup probe
  - Count consecutive results
  - End the loop
scenarios:
  # Runs many containers at once, each with scripted probe results.
  - name: scripts
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 96s
    seeds: [1]
    steps:
      - at 1s kubectl annotate node node-1 clusterwright/questions=probes
checks:
  - { id: startup-holds-back, points: 2, on: all }
  - { id: stops-in-time, points: 2, on: all }
  - { id: keeps-its-time, points: 2, on: all }
  - { id: ready-follows, points: 4, on: all }
  - { id: comes-back, points: 3, on: all }
  - { id: restarts-the-dead, points: 4, on: all }
outcomes: { points: 3, with_checks: true }
witness: keeps-its-time
starter_fails: [keeps-its-time, ready-follows]
earlier: [kubelet-start, kubelet-restart]
hints:
  startup-holds-back:
    - >-
      What would a liveness probe do to a container that is still starting up?
    - >-
      It would get the container killed before it ever finished. Until the
      startup probe has passed, no other probe runs (lesson restarts-and-probes,
      idea 4).
    - >-
      Call ask only if kind is 'startup' or target.hasStarted is true.
      Otherwise, just sleep until the next round.
  stops-in-time:
    - >-
      When is this probe no longer needed, and does your loop notice?
    - >-
      A loop belongs to one run of one container, so it ends when that container
      exits. A startup probe also ends as soon as it has passed.
    - >-
      Test target.isOver after every sleep, and return if it is true. Return
      from a startup probe after tell('success').
  keeps-its-time:
    - >-
      When does your first probe run, and what has to happen before the next
      one?
    - >-
      The initial delay applies once. After that, probes run one at a time and a
      period apart, until the container exits.
    - >-
      Sleep initialDelaySeconds * 1000 before the loop. In each round, await
      target.ask() and then sleep periodSeconds * 1000. Don't leave the loop
      because a readiness probe has failed.
  ready-follows:
    - >-
      How many equal results in a row had there been when the readiness changed,
      or should have?
    - >-
      A container becomes ready after successThreshold consecutive successes,
      and stops being ready after failureThreshold consecutive failures (lesson
      restarts-and-probes, idea 4).
    - >-
      Keep the last result and how many times in a row it has occurred. A
      different result sets the count to 1. Call tell only when the count has
      reached that result's threshold.
  comes-back:
    - >-
      What does your loop do when a container that stopped being ready passes
      its probe again?
    - >-
      A failed readiness probe only takes the container out of service. It
      becomes ready again after enough successes (lesson restarts-and-probes,
      idea 3).
    - >-
      Call tell('success') whenever the successes in a row reach
      successThreshold, not only the first time.
  restarts-the-dead:
    - >-
      How many probes of this container had failed in a row, and did you report
      the outcome?
    - >-
      Only failureThreshold consecutive failures kill a container, and a single
      success resets the count. A startup probe also has to report its success
      (lesson restarts-and-probes, idea 4).
    - >-
      Keep the count in a local variable of probeLoop, and start it over
      whenever the result changes. Call tell when it reaches the threshold,
      before you return.
beyond: >-
  When a kubelet restarts, the probes of all its containers would run at the
  same moment. How would you spread them out?
real: >-
  Run `npx clusterwright attach kubelet-probe` to add a node with your kubelet
  to a real cluster. The machine is simulated, and the node and its Pods are
  removed when you stop.
shop:
  name: kubelet
  part: probe
  slot: kubelet/node-2
  from: 10s
  run: 65s
  steps:
    - at 0s kubectl apply -f tickets.yaml
    - at 1s join node-2
    - at 5s traffic passengers to tickets rate=1/s
    - at 12s kubectl apply -f counter.yaml
    - at 13s probe readiness of tickets-c/web fails for 10s
  deeds: [prepares, opens]
  says: >-
    It probed {new} until it responded, and only then marked it ready. Since
    then, that Pod has served {there}, and {vain}.
