// Sends a request directly to one component of a lesson's cluster. Only the
// build and tests use this; pages embed the responses.
import type { Cluster } from '../../../engine/index.ts';

/** Sends `request` to a simulated component, such as 'etcd', and runs the
 *  cluster until the response arrives. Throws if the call fails. */
export async function ask<Answer>(
  cluster: Cluster, component: string, request: unknown,
): Promise<Answer> {
  const answers: Answer[] = [];
  const errors: unknown[] = [];
  await cluster.kernel.ask(component, request, (outcome) => {
    if (outcome.ok) answers.push(outcome.value as Answer);
    else errors.push(outcome.error);
  });
  await cluster.runUntilAsync(() => answers.length + errors.length > 0);
  const [answer] = answers;
  if (answer !== undefined) return answer;
  throw new Error(`${component} gave no answer to ${JSON.stringify(request)}`,
    { cause: errors[0] });
}
