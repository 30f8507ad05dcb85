slug: node-heartbeat
number: 14
title: Detect a failed node
summary: Mark a node as Unknown when its heartbeats stop.
slot: node-lifecycle-controller
file: node-controller.ts
figure: heartbeats/missed-heartbeats
entry: createWatchkeeper
minutes: 45
points: 20
lessons: [heartbeats, node-death]
task: |
  A node that loses power can't report its own failure. Write the part of the
  node controller that notices when a node's heartbeats stop, so that the
  cluster stops sending requests to that node's Pods.

  ```ts
  export function createWatchkeeper(options: {
    graceMs: Millis;        // 50 s
    startupGraceMs: Millis; // 60 s
  }): Watchkeeper;

  interface Watchkeeper {
    pass(view: View, now: Millis): readonly Silence[];
  }
  ```

  The harness, which is the program around your file, calls `createWatchkeeper`
  when the controller starts. It then calls `pass` about every 5 s with the
  current Nodes, Leases and Pods. You return a `Silence` for each node that has
  timed out. The harness sets that node's `Ready` condition to `Unknown`, and
  marks the Pods that you list as not ready.

  For example, node-2 renews its Lease at 58 s and then crashes. You see the new
  `renewTime` in the call at 61 s, so you count from there. Calls are slightly
  more than 5 s apart, so the 50 s have run out by the call just after 111 s,
  which returns:

  ```ts
  [{ nodeName: 'node-2', unreadyPods: ['default/web-2'] }]
  ```

  The real controller differs in a few ways. It also counts a status update from
  the kubelet as a heartbeat, and it measures the startup grace period from the
  Node's `creationTimestamp`. And it only counts a `renewTime` that is later
  than the previous one, so a clock that jumps backward can fool it.
steps:
  - title: Time out a silent node
    checks: [unknown-after-silence, quiet-when-healthy]
    text: |
      A node's Lease is `view.leases.get(name)`, and each heartbeat changes its
      `spec.renewTime`. Remember the last value for each node, and when you
      first saw it. `readyStatus(node)` returns the node's `Ready` condition, or
      `undefined` if no kubelet has posted one yet.

      For example, a user creates a Node object that has no kubelet. You first
      see it at 2 s, without a Lease or a `Ready` condition, so you report it
      just after 62 s.
    rules:
      takes-now-for-a-date: >-
        Measure a node's silence with `now`, starting from the call in which you
        saw its `renewTime` change. `now` is not a date, so you can't compare it
        with `renewTime`.
      any-write-is-life: >-
        Only a Lease renewal is a heartbeat. A change to the Node, such as a new
        label, is not.
      grace-of-55-seconds: >-
        Report a node in the first call in which its silence is longer than
        `graceMs`. The harness's write can fail, so keep reporting the node
        until it is `Unknown`.
      one-node-a-pass: >-
        If several nodes have timed out, report all of them in the same call.
      no-startup-grace: >-
        A Node that has no `Ready` condition gets `startupGraceMs` instead. If
        it has no Lease either, count from the call in which you first saw it.
      ignores-not-ready: >-
        A node whose `Ready` condition is `False` times out after `graceMs`,
        like one that is `True`.
      marks-again: >-
        Don't report a node whose `Ready` condition is already `Unknown`.
      marks-once-ever: >-
        If a node recovers and later goes silent again, report it again.
      remembers-deleted-node: >-
        A Node that is deleted and created again under the same name is a new
        node, with a new `metadata.uid`. It gets a full grace period.
  - title: Avoid false alarms
    checks: [never-early, trusts-own-clock]
    text: |
      A false alarm takes healthy Pods out of service. The controller itself can
      be paused or restarted, and a node's clock can be wrong, but none of that
      means that a node has failed.

      For example, the controller is paused from 60 s to 115 s. In the next
      call, everything that you remember is 55 s old. But every Lease has a new
      `renewTime`, so you return `[]`.
    rules:
      forty-seconds: >-
        Never report a node before its grace period is over.
      judges-before-looking: >-
        In each call, record a node's latest heartbeat before you test whether
        it has timed out.
      counts-from-zero: >-
        When you see a node for the first time, count its silence from `now`.
        That also covers a restart of the controller.
      compares-clocks: >-
        Any change of `renewTime` is a heartbeat, even a change to an earlier
        time. A node's clock may be minutes off, or jump backward.
  - title: List the node's ready Pods
    checks: [pods-unready-too]
    text: |
      A Service sends requests to a Pod for as long as the Pod is ready, and a
      dead kubelet can't change that. So the node controller does it instead.
      `readyStatus` works on Pods too.

      For example, node-2 runs `web-2` and `kiosk-2`, which are ready, and
      `broken-2`, which is not. `unreadyPods` lists the first two.
    rules:
      first-pod-only: >-
        In `unreadyPods`, list every Pod on the node whose `Ready` condition is
        `True`.
      whole-cluster: >-
        Leave out Pods whose `spec.nodeName` is not this node.
      names-unready-pods: >-
        Leave out Pods that aren't ready.
      default-namespace-keys: >-
        List each Pod by its key, `namespace/name`, which `keyOf(pod)` from
        `#engine` returns. Pods can be in any namespace.
choices: |
  You can return nodes and Pods in any order, and store the heartbeats however
  you like. A silence of exactly the grace period may count either way. You
  don't have to free what you stored about a deleted Node.
todos:
  - Record each heartbeat
  - Detect a timeout
  - List the node's ready Pods
budget: { requests: 4000, turns: 400000 }
scenarios:
  # One node, silent twice. Only here a node that was marked comes back and
  # falls silent again, somebody else writes to a silent node, and a node has
  # several Pods, one of them not ready.
  - name: one-silent
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 240s
    seeds: [1, h1]
    steps:
      - at 0s fail pull of busybox:9.99
      - at 0s kubectl apply -f web-per-node.yaml
      - at 0s kubectl apply -f more-on-node-2.yaml
      - at 60s crash node-2
      - at 95s kubectl label node node-2 seen=yes
      - at 130s start node-2
      - at 170s crash node-2
  # Clocks of nodes are off. Beside them, on right clocks: node-4 never gets a
  # status, and node-2 says that it is not ready before it falls silent.
  - name: skewed-clocks
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 160s
    seeds: [1, h1]
    steps:
      - at 0s skew node-1 by -10m
      - at 0s skew node-3 by +10m
      - at 0s kubectl apply -f web-per-node.yaml
      - at 0s register node-4
      - at 20s crash container-runtime/node-2
      - at 90s crash node-2
      - at 90s crash node-3
  # The controller misses something, twice: it is paused, and later replaced.
  # Only here renewals come late, and several nodes fall silent at once.
  - name: frozen-observer
    fixture: trio epoch=2026-12-01T00:00:00Z
    run: 215s
    seeds: [1, h1]
    steps:
      - at 0s delay renewals of node-3 by 0s..39s
      - at 60s pause node-lifecycle-controller for 55s
      - at 130s crash node-1
      - at 130s crash node-2
      - at 130s crash node-3
      - at 150s replace node-lifecycle-controller
  # A Node is deleted and registered again under the same name. Another one has
  # a Lease but never gets a status.
  - name: reused-name
    own: true
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 100s
    seeds: [1]
    steps:
      - at 0s register node-4
      - at 0s register node-5
      - at 8s kubectl apply -f lease-of-node-5.yaml
      - at 15s kubectl delete node node-4
      - at 30s register node-4
  # node-6 is ready without a Lease, and the status of node-7 changes after its
  # last heartbeat. node-1 crashes with Pods that are easy to confuse. Scenarios
  # run shortest first, and this one is the longest so that the simpler ones
  # report common mistakes.
  - name: corner-cases
    own: true
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 245s
    seeds: [1]
    steps:
      - at 0s register node-6
      - at 0s register node-7
      - at 0s join node-10
      - at 1s kubectl patch node node-6 --subresource=status -p '{"status":{"conditions":[{"type":"Ready","status":"True"}]}}'
      - at 1s kubectl patch node node-7 --subresource=status -p '{"status":{"conditions":[{"type":"Ready","status":"True"}]}}'
      - at 3s kubectl apply -f similar-pods.yaml
      - at 8s kubectl apply -f lease-of-node-7.yaml
      - at 20s crash node-1
      - at 22s kubectl apply -f never-started.yaml
      - at 30s kubectl patch node node-7 --subresource=status -p '{"status":{"conditions":[{"type":"Ready","status":"False"}]}}'
checks:
  - { id: unknown-after-silence, points: 4, on: all }
  - { id: never-early, points: 3, on: all }
  - { id: trusts-own-clock, points: 2, on: all }
  - { id: pods-unready-too, points: 3, on: all }
  - { id: quiet-when-healthy, points: 3, on: all }
outcomes: { points: 3, with_checks: true }
witness: unknown-after-silence
starter_fails: [unknown-after-silence]
recordings:
  - name: node-failure
    scenario: one-silent
    points: 2
    steps: [unknown, pods-unready]
    gaps:
      - { from: crash, to: unknown, between: [40s, 60s] }
      - { from: unknown, to: pods-unready, between: [0s, 1s] }
hints:
  unknown-after-silence:
    - >-
      From which moment do you count this node's silence, and which grace period
      applies to it?
    - >-
      Count from when you saw the Lease change, or from when you first saw this
      Node object. Only a Node without a Ready condition gets the longer grace
      period (lesson heartbeats, idea 1).
    - >-
      For each Node's uid, store the last renewTime and the value of now when
      you first saw it. In every call, report each node that is not Unknown and
      for which now - seenAt exceeds graceMs, or startupGraceMs if it has no
      Ready condition.
  never-early:
    - >-
      How long had the node really been silent, and what did your code know
      about it in that call?
    - >-
      After a pause, your records are stale. After a restart, you have none. In
      both cases the node still gets its full grace period (lesson heartbeats,
      idea 6).
    - >-
      In each call, update the node's record from its Lease first, and only then
      compare now - seenAt with options.graceMs. For a node without a record,
      set seenAt to now.
  trusts-own-clock:
    - >-
      Which machine's clock wrote the timestamp in the Lease?
    - >-
      A node's clock can be off by any amount, and can jump backward. You only
      need to know whether the timestamp has changed (lesson heartbeats, idea
      6).
    - >-
      Compare renewTime with the stored renewTime using !==, not >. Measure the
      silence with now alone.
  pods-unready-too:
    - >-
      Which Pods can no longer serve requests, and how does the harness find
      each one that you list?
    - >-
      Services route by each Pod's Ready condition, so list exactly the ready
      Pods on this node, in every namespace (lesson node-death, idea 2).
    - >-
      Filter the Pods by spec.nodeName and by readyStatus(pod) === 'True', and
      map them with keyOf.
  quiet-when-healthy:
    - >-
      What does your code return for a node that it already reported in the
      previous call?
    - >-
      The node controller writes Unknown once, and then leaves the condition
      alone until the kubelet reports again (lesson heartbeats, idea 5).
    - >-
      Skip a node if readyStatus(node) is already 'Unknown'.
beyond: >-
  Count the kubelet's status updates as heartbeats too, as the real controller
  does. Then log the longest silence that a node recovered from. If you adapted
  the grace period to it, what would that cost when a node really fails?
real: >-
  Run `npx clusterwright attach node-heartbeat` against a cluster whose
  controller manager was started with
  `--controllers=*,-node-lifecycle-controller`.
shop:
  name: node controller
  part: node health
  from: 18s
  run: 100s
  steps:
    - at 0s kubectl apply -f tickets.yaml
    - at 1s join node-2
    - at 3s kubectl apply -f counter.yaml
    - at 5s traffic passengers to tickets rate=1/s
    - at 22s crash node-2
  deeds: [notices, closes]
  says: >-
    It noticed within {after} that {machine} had failed, so requests now go to
    the other node. Since then, the application has served {sold}, and {vain}.
