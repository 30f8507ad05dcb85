// The subcommands for simulated and real clusters, with their help text.

import type { VerbTable } from './verb.ts';

export const CLUSTER_VERBS: VerbTable = {
  cluster: {
    summary: 'serve a simulated cluster to kubectl and other real clients',
    usage: '[OPTIONS]',
    details: `
Prints the path of a kubeconfig, then serves until you press Ctrl-C.

Options:
  --nodes N         The number of nodes. Default: 3.
  --speed N         Simulated seconds per real second. Default: 1.
  --data DIR        Store the cluster and its credentials here, so that they
                    survive a restart.
  --recover         With --data: start from a damaged folder by keeping its
                    intact records. Objects may be missing or out of date
                    afterward. The damaged files are backed up.
  --page            Also show the nodes and Pods in a browser.
  --without SLOT,…  Leave out these components, so that your own program or
                    "clusterwright attach" can take their place. Examples:
                    kube-scheduler, replicaset-controller, kubelet/node-1.
  --with EXERCISE   Run your code for this exercise, in a sandbox, in place of
                    the built-in component.
  --file FILE       With --with: use this file instead of yours in
                    work/EXERCISE/.
  --port N          The port to listen on. Default: any free port, or with
                    --data the same one as last time.
  --address IP      The address to listen on. Default: 127.0.0.1, which only
                    this computer can reach.

Exit codes:
  0  The cluster ran until you stopped it.
  2  The cluster could not start or continue.`,
    run: async (args, terminal) =>
      (await import('../cluster.ts')).runCluster(args, terminal),
  },
  attach: {
    summary: 'run your code for an exercise against a real cluster',
    usage: 'EXERCISE [OPTIONS]',
    details: `
Use a cluster that you can afford to lose. Your code runs in a sandbox, and
may send only the requests that its component needs. Only one file at a time
can be attached as the same component.

Arguments:
  EXERCISE           The exercise's name or number, such as scheduler-filter
                     or 2.1.

Options:
  --file FILE        Use this file instead of yours in work/EXERCISE/.
  --kubeconfig FILE  Default: $KUBECONFIG, or else ~/.kube/config.
  --context NAME     Default: the kubeconfig's current context.
  --as SLOT          Act as another component that the file implements. For
                     example, the file for node-evict can also act as
                     node-lifecycle-controller.
  --scheduler-name NAME
                     For scheduler exercises: schedule the Pods with this
                     spec.schedulerName, such as ferry-scheduler.
  --node-name NAME   For kubelet exercises: the name of the node to register.
                     Default: clusterwright-kubelet.
  --dry-run          Send writes with dryRun=All, so that nothing is stored.
  --for TIME         Stop after this time, such as 30s or 10m. Default: run
                     until Ctrl-C.
  --anyway           Attach even if the cluster's own controller is running,
                     or if that cannot be determined.
  --json             Print the journal as JSON, one entry per line.

A scheduler runs alongside the cluster's own. A kubelet registers a simulated
node, and deletes that node and its Pods when it stops.

A controller would conflict with the cluster's own, so first disable that one
in the --controllers flag of kube-controller-manager:

  For this exercise             Add to --controllers
  node-heartbeat, node-taint    -node-lifecycle-controller
  node-evict                    -taint-eviction-controller
  replicaset                    -replicaset-controller
  rollout                       -deployment-controller

Exit codes:
  0  Your code ran until it was stopped.
  1  Your code failed.
  2  It could not be attached to the cluster.`,
    run: async (args, terminal) =>
      (await import('../attach.ts')).runAttach(args, terminal),
  },
  scenario: {
    summary: 'run a scenario file and print the output of each command',
    usage: 'FILE [OPTIONS]',
    details: `
Arguments:
  FILE        A scenario file. You can save one from the site's /cluster/
              page.

Options:
  --seed N    Use this seed instead of the scenario's own.
  --svg FILE  Also draw the run as a timeline, in this SVG file.
  --json      Print the journal as JSON instead, one entry per line.`,
    run: async (args, terminal) =>
      (await import('../scenario.ts')).runScenario(args, terminal),
  },
  play: {
    summary: 'step through a scenario and watch its nodes and Pods',
    usage: 'FILE [OPTIONS]',
    details: `
Shows one frame for each moment at which something changes. If the output is
not a terminal, all frames are printed.

Arguments:
  FILE        A scenario file. You can save one from the site's /cluster/
              page.

Options:
  --seed N    Use this seed instead of the scenario's own.
  --for TIME  Keep running for this long after the last command, such as 5m.
              Default: 1m.

Keys:
  Right, Left  Go to the next or the previous frame.
  Home, End    Go to the first or the last frame.
  q            Quit.`,
    run: async (args, terminal) =>
      (await import('../play.ts')).runPlay(args, terminal),
  },
  why: {
    summary: 'explain the scheduler\'s decision for a Pod in a scenario',
    usage: 'POD --in FILE [OPTIONS]',
    details: `
Says why the Pod was placed on its node, or why no node fits.

Arguments:
  POD        The name of the Pod. Outside the default namespace, write
             NAMESPACE/NAME, such as ferry/web.

Options:
  --in FILE  The scenario to run. You can save one from the site's /cluster/
             page.
  --at TIME  Explain the latest decision at this time, such as 30s. Default:
             one minute after the last command.
  --seed N   Use this seed instead of the scenario's own.
  --json     Print the explanation as JSON, with the annotations that
             kube-scheduler-simulator would write.`,
    run: async (args, terminal) =>
      (await import('../why.ts')).runWhy(args, terminal),
  },
  trace: {
    summary: 'follow a network request hop by hop in a scenario',
    usage: 'FROM TO --in FILE [OPTIONS]',
    details: `
Arguments:
  FROM          The client: pod/NAME, outside, or node/NAME for an outside
                client that enters through that node.
  TO            The target: svc/NAME:PORT, pod/NAME:PORT, node/NAME:PORT or
                http://HOST/PATH.

Options:
  --in FILE     The scenario to run. You can save one from the site's
                /cluster/ page.
  --count N     Send N requests, and print one trace for each different
                outcome. Default: 1.
  --after TIME  Send the request this long after the last command, such as 0s.
                Default: once the cluster has settled.
  --seed N      Use this seed instead of the scenario's own.
  --json        Print every trace as JSON.`,
    run: async (args, terminal) =>
      (await import('../trace.ts')).runTrace(args, terminal),
  },
};
