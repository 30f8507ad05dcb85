// Simulates an application on three cloud VMs that loses one of them, and
// records the time of each step toward replacing its Pod.
import { conditionOf, createCluster, readyStatus }
  from '../../../../engine/index.ts';
import type { JournalEntry, Millis, v1 } from '../../../../engine/index.ts';

/** How the VM is lost. 'sold' means deleted, and 'sold unheard' means deleted
 *  while the provider's API is down. */
export type Loss = 'crashed' | 'sold' | 'stopped' | 'sold unheard';

/** The milestones of the recovery. Times are measured from the loss of the
 *  VM. */
export interface Recovery {
  readonly loss: Loss;
  readonly provider: string;
  /** Time at which the Node became Unknown. */
  readonly missed: Millis;
  /** The time of the provider's first conclusive answer about the VM, or of its
   *  first error. */
  readonly asked: Millis;
  readonly answer: 'runs' | 'stopped' | 'gone' | 'no answer';
  /** Time at which the Node was deleted; undefined if it stays. */
  readonly deleted: Millis | undefined;
  /** When the Pod was deleted. `by` is the component that deleted it. */
  readonly givenUp: Millis;
  readonly by: string;
  /** When the replacement Pod became ready. `node` is the node that it runs
   *  on. */
  readonly replaced: Millis;
  readonly node: string;
}

export const LOST = 'node-2';
const SHOP = 'kubectl create deployment web --image=nginx:1.27 --replicas=3';
const OPEN_MS = 60_000;
const RUN_MS = 380_000;

/** Returns what a cloud API call says about the lost VM, or undefined if the
 *  entry is unrelated or inconclusive. */
function answerIn(entry: JournalEntry): Recovery['answer'] | undefined {
  if (entry.kind !== 'cloud' || entry.target !== LOST) return undefined;
  const { op, result, detail } = entry;
  if (op !== 'instanceExists' && op !== 'instanceShutdown') return undefined;
  if (result === 'error') return 'no answer';
  if (op === 'instanceExists') return detail === 'no' ? 'gone' : undefined;
  return detail === 'yes' ? 'stopped' : 'runs';
}

export function playLoss(loss: Loss, seed = '1'): Recovery {
  const cluster = createCluster({ nodes: 3, cloud: 'cumulus', seed });
  cluster.shell(SHOP);
  cluster.run(OPEN_MS);
  const from = cluster.journal.length;
  if (loss === 'sold unheard') cluster.crash('cloud');
  if (loss === 'crashed') cluster.crash(LOST);
  else if (loss === 'stopped') cluster.shutDown(LOST);
  else cluster.sell(LOST);
  cluster.run(RUN_MS);
  const entries = [...cluster.journal.entries(from)];
  const writes = entries.filter((entry) => entry.kind === 'stored');
  const ofNode = writes.filter(({ resource, key }) => (
    resource === 'nodes' && key === LOST));
  const ofPods = writes.filter(({ resource }) => resource === 'pods');
  const missed = ofNode.find(({ after }) => (
    after !== undefined && readyStatus(after as v1.Node) === 'Unknown'));
  const asked = entries.find((entry) => answerIn(entry) !== undefined);
  const deleted = ofNode.find(({ after }) => after === undefined);
  const givenUp = ofPods.find(({ verb }) => verb === 'delete');
  const created = ofPods.find(({ before }) => before === undefined);
  const replaced = ofPods.find(({ key, after }) => key === created?.key
    && conditionOf(after as v1.Pod, 'Ready')?.status === 'True');
  if (!missed || !asked || !givenUp || !replaced) {
    throw new Error(`the Pod of a machine that is ${loss} was not replaced`);
  }
  const since = ({ at }: JournalEntry): Millis => at / 1_000 - OPEN_MS;
  return {
    loss, provider: cluster.provider!, missed: since(missed),
    asked: since(asked), answer: answerIn(asked)!,
    deleted: deleted && since(deleted), givenUp: since(givenUp), by: givenUp.by,
    replaced: since(replaced), node: (replaced.after as v1.Pod).spec.nodeName!,
  };
}
