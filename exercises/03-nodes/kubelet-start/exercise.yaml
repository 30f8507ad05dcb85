slug: kubelet-start
number: 10
title: Start a Pod's containers
summary: Create the sandbox, run the init containers, and report the status.
slot: kubelet/node-1
file: kubelet.ts
figure: what-a-kubelet-does/pod-sync
entry: syncPod
minutes: 75
points: 25
lessons: [what-a-kubelet-does, images-and-runtimes]
task: |
  The scheduler has bound a Pod to node-1, but nothing is running yet. Write the
  core of the kubelet: the function that compares a Pod's spec with what the
  container runtime has, and starts whatever is missing.

  ```ts
  export async function syncPod(
    pod: v1.Pod, ctx: KubeletContext,
  ): Promise<void>;
  ```

  The harness calls `syncPod` whenever the Pod or one of its containers changes,
  and once a minute. Calls for the same Pod never overlap. You aren't told what
  changed, and your kubelet can crash at any moment and lose its variables. So
  begin each call with `ctx.cri.list()`, which returns the Pod's sandbox and the
  newest container of each name.

  For example, a Pod has the init container `fetch` and the app container `web`.
  In the first call, at 2 s, the list is empty. You create the sandbox, then
  pull, create and start `fetch`, and return. When `fetch` exits with code 0 at
  7 s, you are called again and start `web`. Once the list shows that `web` is
  running and ready, you report `{ phase: 'Running', ready: true }`.

  The real kubelet also mounts volumes, passes pull secrets to the runtime, and
  runs sidecars. You don't need to do any of that here.
steps:
  - title: Create the sandbox
    checks: [sandbox-first]
    text: |
      The sandbox holds the network namespace and the IP address that a Pod's
      containers share, so it comes first. `ctx.cri.runPodSandbox()` creates it
      and returns its ID.
    rules:
      a-sandbox-a-call: >-
        Create a sandbox only if the Pod doesn't have one.
      remembers-the-sandbox: >-
        Use the sandbox in `ctx.cri.list()`, even if it was created before your
        kubelet restarted.
  - title: Start a container
    checks: [pulls-by-policy, resumes, restarts-when-due]
    text: |
      Starting a container takes up to three calls: `pullImage`,
      `createContainer` and `startContainer`. Write the starter's `start`
      function so that it makes only the calls that are still needed. The API
      server has already filled in each container's `imagePullPolicy`. When a
      container has exited, its `restart` field in the list tells you whether to
      replace it.

      For example, your kubelet crashes just after `createContainer`. When it
      comes back, the list shows the container in the state `'created'`, and
      only `startContainer` is left to do.
    rules:
      always-pulls: >-
        With `IfNotPresent`, pull the image only if `hasImage` returns false.
      always-not-on-restart: >-
        With `Always`, pull before every `createContainer`, including when you
        replace a container that has exited.
      pulls-despite-never: >-
        With `Never`, don't pull, even if the image is missing.
      pulls-while-running: >-
        Leave a running container alone. Don't pull its image either.
      makes-it-anew: >-
        If a container is in the state `'created'`, start it instead of creating
        another.
      never-restarts-apps: >-
        If a container has exited and its `restart` is `'now'`, create and start
        a new one.
      no-patience: >-
        If its `restart` is `'later'`, leave it. You are called again when the
        restart is due.
      restarts-finished: >-
        If its `restart` is `'never'`, leave it for good.
  - title: Run the init containers first
    checks: [inits-in-order]
    text: |
      Init containers prepare something that the app needs, so they run one at a
      time before it. You don't have to wait for one inside `syncPod`, because
      its exit triggers another call.

      For example, with the init containers `fetch` and `sort`, a call that
      finds `fetch` still running starts nothing.
    rules:
      all-at-once: >-
        Start an init container only after the previous one has finished, and
        the app containers only after the last one has.
      any-end-will-do: >-
        An init container has finished only if it exited with code 0. If it
        failed, restart it like any other container.
      reruns-init-containers: >-
        Never run an init container again once it has succeeded.
      side-by-side: >-
        Start the app containers one after another, in the order of
        `spec.containers`.
  - title: Report the status
    checks: [reports-the-truth]
    text: |
      `ctx.report({ phase, ready })` sets the Pod's phase and its `Ready`
      condition. It only writes when something has changed, so you can call it
      as often as you like.

      For example, `web` is running and ready, and `clock` has exited and is
      waiting for its restart. You report `{ phase: 'Running', ready: false }`.
    rules:
      made-is-running: >-
        The phase is `Pending` until every app container has been started. A
        container in the state `'created'` hasn't been.
      down-is-pending: >-
        After that the phase is `Running`, even while a container has exited.
      one-is-ready: >-
        The Pod is ready only while `isReady` is true for every app container.
      reports-only-at-end: >-
        When a container exits, report that the Pod isn't ready within 5 s. A
        pull can take longer than that, so report before you start any slow
        work.
  - title: Keep going after a failure
    checks: [gets-ready]
    text: |
      A runtime call that fails throws an error. The harness then calls
      `syncPod` again 10 to 15 s later, whether or not you catch it.

      For example, a Pod has the containers `cache`, `web` and `clock`, and the
      image for `cache` can't be pulled. You still start `web` and `clock` right
      away, and the Pod stays `Pending`.
    rules:
      never-reports: >-
        Once a step is possible, take it within 5 s. That includes the final
        report.
      one-fails-all-wait: >-
        If one app container can't be started, start the others anyway.
      waits-until-ready: >-
        Don't wait for an app container to become ready before you start the
        next one.
      gives-up-an-image: >-
        Try a failed step again in a later call.
      sandbox-by-name: >-
        A new Pod that reuses the name of a deleted one starts from scratch.
choices: |
  One call can do everything that is possible, or take a single step and return.
  You may rethrow an error from the runtime or just log it. In this stage the
  only phases are `Pending` and `Running`, and the harness runs the probes and
  stops deleted Pods. The list can't tell a replacement in the state `'created'`
  from a container that has never run, so you may report either phase then.
todos:
  - Create the sandbox
  - Start a container
  - Run the init containers first
  - Report the status
scenarios:
  - name: one-pod
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 12s
    seeds: [1, h1]
    steps:
      - at 2s kubectl run web --image=nginx:1.27
  # An init container fails once, and later an app container does.
  - name: two-inits
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 45s
    seeds: [1, h1]
    steps:
      - at 2s kubectl apply -f timetable.yaml
      - at 5s exit fetch code=1
      - at 30s exit web code=1
      - at 32s exit web code=1
  # An image pulled for one Pod is reused by the next. A pull fails and later
  # succeeds. Then a Pod is deleted and recreated with the same name.
  - name: images
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 75s
    seeds: [1, h1]
    steps:
      - at 2s kubectl run first --image=nginx:1.27
      - at 10s kubectl apply -f posters.yaml
      - at 20s fail pull of redis:7
      - at 20s kubectl run later --image=redis:7
      - at 30s image redis:7
      - at 46s kubectl delete pod first
      - at 52s kubectl run first --image=nginx:1.27
  # One of three containers cannot be started.
  - name: one-bad-image
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 15s
    own: true
    seeds: [1, h1]
    steps:
      - at 2s fail pull of redis:7
      - at 2s kubectl apply -f pier.yaml
  # A container with imagePullPolicy Always exits, and the pull for its restart
  # is slow. Another container exits in a Pod with restartPolicy Never.
  - name: slow-restart
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 40s
    own: true
    seeds: [1]
    steps:
      - at 1s kubectl apply -f restarts.yaml
      - at 14s slow cri.pullImage of kubelet/node-1 by 15s
      - at 15s exit latest code=1
      - at 15s exit once code=1
  # Pods get stuck on an init container or a missing image, the runtime rejects
  # one start, and a container exits after its image was changed.
  - name: stuck-pods
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 80s
    own: true
    seeds: [1]
    steps:
      - at 1s fail pull of redis:7
      - at 1s kubectl run sign --image=nginx:1.27
      - at 1s kubectl run clock --image=busybox:1.36 --command -- sleep 3600
      - at 15s kubectl apply -f stuck.yaml
      - at 35s refuse cri.startContainer of kubelet/node-1 with 500 once
      - at 35s kubectl apply -f buoy.yaml
      - at 60s kubectl set image pod/sign sign=nginx:1.28
      - at 62s exit sign code=1
  # The kubelet is killed after each of its CRI calls, and then before each.
  - name: killed-anywhere
    fixture: solo epoch=2026-12-01T00:00:00Z
    run: 100s
    seeds: [1, h1]
    steps:
      - at 2s crash kubelet/node-1 after cri.runPodSandbox
      - at 2s crash kubelet/node-1 after cri.pullImage
      - at 2s crash kubelet/node-1 after cri.createContainer
      - at 2s crash kubelet/node-1 after cri.startContainer
      - at 2s kubectl apply -f ferry.yaml
      - at 8s start kubelet/node-1
      - at 16s start kubelet/node-1
      - at 24s start kubelet/node-1
      - at 32s start kubelet/node-1
      - at 50s crash kubelet/node-1 before cri.runPodSandbox
      - at 50s crash kubelet/node-1 before cri.createContainer
      - at 50s crash kubelet/node-1 before cri.startContainer
      - at 50s kubectl apply -f tug.yaml
      - at 58s start kubelet/node-1
      - at 66s start kubelet/node-1
      - at 74s start kubelet/node-1
checks:
  - { id: sandbox-first, points: 2, on: all }
  - { id: inits-in-order, points: 4, on: all }
  - { id: pulls-by-policy, points: 2, on: all }
  - { id: reports-the-truth, points: 4, on: all }
  - { id: resumes, points: 3, on: all }
  - { id: restarts-when-due, points: 1, on: all }
  # world-2 ends during an image pull. The journal has only completed calls, so
  # the Pod would look stalled.
  - { id: gets-ready, points: 3, on: all, except: [world-2] }
outcomes: { points: 4, with_checks: true }
witness: sandbox-first
starter_fails: [gets-ready]
recordings:
  - name: pod-creation
    scenario: one-pod
    points: 2
    steps: [bound, sandbox-ready, pulled, container-created, started, running, ready]
    gaps:
      - { from: bound, to: sandbox-ready, between: [0s, 4s] }
      - { from: started, to: ready, between: [0s, 3s] }
hints:
  gets-ready:
    - >-
      How far did the Pod get, and what kept your code from taking the next
      step?
    - >-
      Every sync compares the spec with the runtime's list and does whatever is
      missing, so one container's problem must not end the sync for the others
      (lesson what-a-kubelet-does, idea 1).
    - >-
      Work only from ctx.cri.list(). For each app container, pull, create and
      start as needed, inside a try/catch so that the loop continues. Finish by
      listing again and calling ctx.report.
  sandbox-first:
    - >-
      How can you find out whether the Pod already has a sandbox?
    - >-
      A sandbox outlives the call that created it, and even the kubelet. The
      runtime's list includes it (lesson what-a-kubelet-does, idea 2).
    - >-
      Use the sandbox from ctx.cri.list(), and call runPodSandbox only if it is
      undefined.
  inits-in-order:
    - >-
      What has to be true of the earlier containers before this one may start?
    - >-
      Each init container must exit with code 0, once, before the next one
      starts. The app containers then start in the order of the manifest (lesson
      what-a-kubelet-does, idea 2).
    - >-
      Loop over the init containers. Skip those that exited with code 0, call
      start for the first one left, and return. If none is left, await start for
      each app container in turn.
  pulls-by-policy:
    - >-
      What is this container's pull policy, and are you about to create the
      container?
    - >-
      Always pulls before every new container, Never doesn't pull at all, and
      IfNotPresent pulls only an image that the node lacks (lesson
      images-and-runtimes, idea 7).
    - >-
      Just before createContainer, and nowhere else, pull if the policy is
      Always, or if it is IfNotPresent and hasImage returns false.
  reports-the-truth:
    - >-
      What state was each app container in at that moment, and when did you last
      report?
    - >-
      The status must follow the runtime's list. A container that was only
      created hasn't started, and one that has exited has started but isn't
      ready (lesson what-a-kubelet-does, idea 4).
    - >-
      Report Running if every app container exists and isn't 'created', and
      ready if every one has isReady. Do that at the start of syncPod, and again
      from a new list at the end.
  resumes:
    - >-
      If the kubelet crashes between creating a container and starting it, what
      does the next call find?
    - >-
      The runtime's list includes containers that were created but never started
      (lesson what-a-kubelet-does, idea 3).
    - >-
      If the container's state is 'created', skip the pull and createContainer,
      and pass its id to startContainer.
  restarts-when-due:
    - >-
      What does the runtime's list say about the container that exited?
    - >-
      The harness applies the restart policy and the backoff for you, and puts
      the result in the container's restart field.
    - >-
      Create a container only if there is none with that name, or if its restart
      is 'now'.
beyond: >-
  Add sidecars. A sidecar is an init container with `restartPolicy: Always`. It
  starts in its turn, but the next container doesn't wait for it to exit.
real: >-
  Run `npx clusterwright attach kubelet-start` to add a node with your kubelet
  to a real cluster. The machine is simulated, and the node and its Pods are
  removed when you stop.
shop:
  name: kubelet
  part: start
  slot: kubelet/node-2
  from: 11s
  run: 60s
  steps:
    - at 0s kubectl apply -f tickets.yaml
    - at 1s join node-2
    - at 5s traffic passengers to tickets rate=1/s
    - at 6s crash node-2
    - at 8s kubectl apply -f counter.yaml
    - at 14s start node-2
  deeds: [prepares, opens]
  says: >-
    It started {new} on {machine}: first the init container *prepare*, and then
    *web*. Since then, that Pod has served {there}.
