// Replays a recording of a real kube-proxy in the simulated cluster. After each
// step, compares packet handling, rule text and sync timing.

import { createCluster, kubeProxy, NodeRules } from '@clusterwright/engine';
import type { Cluster, Component, Millis, v1 } from '@clusterwright/engine';
import { comparable } from './normalize-rules.ts';
import { fateByTable, fateByText, probesOf, UNTOUCHED }
  from './trace-connection.ts';
import { isWithin } from './netfilter.ts';
import { readIptables } from './read-iptables.ts';
import { readNftables } from './read-nftables.ts';
import { recorder, STEP_MS } from './replay-writes.ts';
import type { ProxyRecording, ProxyStep, RecordedMode } from './recording.ts';

export interface ProxyRow {
  readonly mode: RecordedMode;
  readonly step: number;
  readonly does: string;
  /** How many test packets and rule lines were compared between the real and
   *  the simulated kube-proxy. */
  readonly packets: number;
  readonly lines: number;
  /** When each kube-proxy sync finished, measured from the response to the
   *  first API write in this step of the recording. */
  readonly syncsMs: {
    readonly real: readonly Millis[];
    readonly engine: readonly Millis[];
  };
  /** The first difference from the real kube-proxy in packet handling, in rule
   *  text and in sync timing. Empty if everything matches. */
  readonly differences: readonly string[];
}

type Span = readonly [Millis, Millis];

/** The allowed timing difference between a simulated kube-proxy sync and the
 *  real one, each measured from the previous sync. Real syncs took 5 to 36
 *  ms. */
const SYNC_TOLERANCE_MS: Millis = 35;
/** Netfilter commits closer together than this are the IPv4 and IPv6 halves of
 *  one kube-proxy sync. */
const ONE_SYNC_MS: Millis = 500;
const SERVICE_RANGE = '10.96.0.0/16';
const READERS = { iptables: readIptables, nftables: readNftables };

export function proxyParity(
  recording: ProxyRecording,
  seed = '1',
): readonly ProxyRow[] {
  const { mode, node, steps } = recording;
  const begins = new Map<number, Millis>();
  const commits: Millis[] = [];
  const cluster = clusterFor(recording, seed, begins, commits);
  const ours = new NodeRules(node.name);
  const known: v1.Service[] = [];
  let seen = 0;
  return steps.map((step, at) => {
    commits.length = 0;
    act(cluster, node.name, step);
    const begin = cluster.now;
    cluster.run((at + 1) * STEP_MS - begin);
    for (const entry of cluster.journal.entries(seen)) ours.read(entry);
    seen = cluster.journal.length;
    known.push(...step.services ?? []);
    const text = step.rules.map((line) => line.replaceAll(node.ip, ours.ip));
    const packets = comparePackets(mode, text, ours, known);
    const lines = comparable(mode, text);
    const spans = syncsOf(step);
    const syncsMs = {
      real: spans.map(([, last]) => last),
      // The recording's first step has no writes, and kube-proxy's startup
      // syncs were not timed, so there is nothing to compare.
      engine: at === 0 ? [] : commits.map((time) =>
        Math.round(time - (begins.get(step.step) ?? begin))),
    };
    return {
      mode, step: step.step, does: step.do, packets: packets.count,
      lines: lines.length, syncsMs,
      differences: [
        packets.difference,
        lineDifference(lines, comparable(mode, ours.text().split('\n'))),
        syncDifference(spans, syncsMs.engine),
      ].flatMap((difference) => difference ?? []),
    };
  });
}

/** Creates a cluster in which only the replay component writes EndpointSlices.
 *  The cluster's kube-proxy appends the time of each netfilter commit to
 *  `commits`. */
function clusterFor(
  { mode, node: { name, zone }, steps }: ProxyRecording,
  seed: string,
  begins: Map<number, Millis>,
  commits: Millis[],
): Cluster {
  const watched: Component = (given) => {
    const ctx = given as Parameters<typeof kubeProxy>[0];
    const commit: typeof ctx.netfilter.commit = (change) => {
      commits.push(ctx.clock.now());
      return ctx.netfilter.commit(change);
    };
    kubeProxy({ ...ctx, netfilter: { ...ctx.netfilter, commit } });
  };
  return createCluster({
    seed, nodes: [{ name, labels: { 'topology.kubernetes.io/zone': zone } }],
    flags: { '*': { 'proxy-mode': mode } },
    slots: {
      'kube-proxy': watched, 'endpointslice-controller': 'empty',
      'controllers/recorder': recorder(steps, begins),
    },
  });
}

/** Replays the steps that stop kube-proxy or flush its rules. */
function act(cluster: Cluster, node: string, step: ProxyStep): void {
  if (step.do.includes('SIGTERM')) void cluster.stop(`kube-proxy/${node}`);
  if (step.do.includes('--cleanup')) {
    cluster.tell(`shim/${node}`, { flushRules: true });
  }
}

/** Checks that test packets are handled the same by the real kube-proxy's rules
 *  (`text`) and the simulated ones (`ours`). `services` includes deleted
 *  Services, to detect stale rules. */
function comparePackets(
  mode: RecordedMode,
  text: readonly string[],
  ours: NodeRules,
  services: readonly v1.Service[],
): { readonly count: number; readonly difference: string | undefined } {
  const real = READERS[mode](text, ours.ip);
  const probes = probesOf(services, ours.ip);
  const owned = new Set(ours.table.list().map(({ clusterIP }) => clusterIP));
  for (const probe of probes) {
    const { source, protocol, ip, port } = probe;
    const expected = fateByText(real, probe, ours.ip);
    const found = fateByTable(ours, probe);
    // nftables drops packets to an unallocated cluster IP. The simulator lets
    // them pass, but they are lost anyway because no node has that address.
    const isLost = expected === 'dropped' && found === UNTOUCHED
      && isWithin(SERVICE_RANGE, ip) && !owned.has(ip);
    if (found === expected || isLost) continue;
    return {
      count: probes.length,
      difference: `${protocol} from ${source} to ${ip}:${port}: expected ${
        expected}, found ${found}`,
    };
  }
  return { count: probes.length, difference: undefined };
}

function lineDifference(
  real: readonly string[],
  ours: readonly string[],
): string | undefined {
  const longer = real.length >= ours.length ? real : ours;
  const at = longer.findIndex((_, place) => real[place] !== ours[place]);
  return at < 0 ? undefined : `line ${at + 1}: expected ${
    real[at] ?? 'the end'}, found ${ours[at] ?? 'the end'}`;
}

/** Groups a recorded step's netfilter commits into kube-proxy syncs. Returns
 *  each sync's first and last commit time, because the recording does not say
 *  which commit was for IPv4. */
function syncsOf({ ruleCommits = [] }: ProxyStep): readonly Span[] {
  const spans: [Millis, Millis][] = [];
  for (const seconds of ruleCommits) {
    const time = Math.round(seconds * 1_000);
    const last = spans.at(-1);
    if (last && time - last[1] < ONE_SYNC_MS) last[1] = time;
    else spans.push([time, time]);
  }
  return spans;
}

/** Compares the timing of real and simulated kube-proxy syncs: from the API
 *  write to the first sync, and from each sync to the next. */
function syncDifference(
  real: readonly Span[],
  engine: readonly Millis[],
): string | undefined {
  const isAlike = real.length === engine.length
    && real.every(([first, last], at) => {
      const [earliest, latest] = real[at - 1] ?? [0, 0];
      const gap = engine[at]! - (engine[at - 1] ?? 0);
      return gap >= first - latest - SYNC_TOLERANCE_MS
        && gap <= last - earliest + SYNC_TOLERANCE_MS;
    });
  return isAlike ? undefined : `syncs: expected at [${real.map(
    ([, last]) => last).join(', ')}] ms, found at [${engine.join(', ')}] ms`;
}
