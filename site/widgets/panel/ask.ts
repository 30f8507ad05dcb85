// Sends a request from outside to one component of a lesson's cluster. Only the
// build and tests do so: a page holds the answers.
import type { Cluster } from '../../../engine/index.ts';

/** Lets time pass until the answer is there. Throws if the call fails. */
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
