// Computes the correct answers to the prediction questions in the cloud lesson,
// by running its scenarios.
import type { v1 } from '@clusterwright/engine';
import { playLoss } from '../../site/widgets/experiments/vm-loss/run.ts';
import { requestsOf } from './network-prediction-answers.ts';
import { lessonRun, secondsOf, writes } from './runs.ts';

export async function crashedOrSold(): Promise<string> {
  const [crashed, sold] = (['crashed', 'sold'] as const).map((loss) => (
    Math.round(playLoss(loss).replaced / 60_000)));
  return crashed === sold ? `in both shops after about ${sold} min`
    : `crashed: after about ${crashed} min; sold: after about ${sold} min`;
}

export async function providerAway(): Promise<string> {
  const run = await lessonRun('address-pending');
  const back = secondsOf(run, (entry) => (
    entry.kind === 'fault' && entry.what === 'start'))!;
  const stored = writes(run, 'services').find(({ after }) => (
    (after as v1.Service).spec.type === 'LoadBalancer'));
  if (stored === undefined) return 'the API server refuses it';
  if (stored.s > back) return 'kubectl waits until the provider is back';
  const isAnswered = requestsOf(run).some(({ at, outcome }) => (
    outcome === 'ok' && at / 1_000_000 < back));
  return isAnswered ? 'it is stored, and a port on each node answers'
    : 'it is stored, and nothing reaches its Pods';
}
