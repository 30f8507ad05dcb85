// Lists the steps of a scenario, each with the manifest that the step applies.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './root.ts';

export interface ScenarioStep {
  /** The step as written, such as 'at 3s kubectl apply -f guests.yaml'. */
  readonly text: string;
  readonly file?: string;
  readonly manifest?: string;
}

/** Pairs each step with the manifest that it names, if any. `id` is the
 *  exercise's folder, such as '01-state/first-loop'. */
export function scenarioSteps(
  id: string, steps: readonly string[],
): ScenarioStep[] {
  return steps.map((text) => {
    const file = /\S+\.yaml\b/.exec(text)?.[0];
    if (file === undefined) return { text };
    const path = join(ROOT, 'exercises', id, 'scenarios', file);
    return existsSync(path)
      ? { text, file, manifest: readFileSync(path, 'utf8').trimEnd() }
      : { text };
  });
}
