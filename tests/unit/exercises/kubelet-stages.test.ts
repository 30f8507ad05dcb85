// Tests scoring in the kubelet exercises. A check awards points only for
// behavior that it observed. So an answer that does nothing earns nothing, and
// one wrong value fails only the check that covers it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ownComponent } from '../../../cli/check/load-unsandboxed.ts';
import { loadExercise } from '../../../cli/course/exercises.ts';
import type { LoadedExercise } from '../../../cli/course/exercises.ts';
import { hop } from '../../../cli/hop.ts';
import { playTrial } from '../../../grader/judge/trial.ts';

/** Returns the IDs of the checks that hold in every scenario and were exercised
 *  in at least one. */
async function earned(
  { exercise, folder }: LoadedExercise, text: string,
): Promise<string[]> {
  const slot = await ownComponent(folder, text);
  const ids = exercise.spec.checks.map(({ id }) => id);
  const broken = new Set<string>();
  const proven = new Set<string>();
  const own = exercise.spec.scenarios
    .filter(({ outcome }) => outcome === undefined);
  for (const scenario of own) {
    const spec = { scenario, seed: String(scenario.seeds[0]), ordering: [] };
    const { run } = await playTrial(exercise, spec, { slot, hop });
    for (const id of ids) {
      const outcome = exercise.checks.get(id)!.run(run);
      if (!outcome.holds) broken.add(id);
      else if (outcome.isWitness) proven.add(id);
    }
  }
  return ids.filter((id) => proven.has(id) && !broken.has(id));
}

interface Stage {
  /** Source code for each function that this exercise adds, by name. These
   *  versions only read state and change nothing. */
  readonly functions: Readonly<Record<string, string>>;
  /** A small mistake to patch into the solution, and the only check that it
   *  should fail. */
  readonly slip: readonly [from: string, to: string, check: string];
}

const STAGES: Readonly<Record<string, Stage>> = {
  'kubelet-start': {
    functions: {
      syncPod: `async (pod, { cri, client }) => {
        await cri.list();
        await client.pods.get('default/' + pod.metadata.name);
      }`,
    },
    slip: ["&& now.restart !== 'now'", "&& now.restart === 'never'",
      'restarts-when-due'],
  },
  'kubelet-restart': {
    functions: {
      afterExit: '(policy, exits) => exits.at(-1) && { do: \'start\' }',
      phaseOf: '(pod) => pod.status.phase',
    },
    slip: ['MOST_MS: Millis = 300_000', 'MOST_MS: Millis = 200_000',
      'waits-double'],
  },
  'kubelet-probe': {
    functions: {
      probeLoop: 'async (kind, probe, target) => [target.isOver, probe]',
    },
    slip: ['initialDelaySeconds * 1_000', 'initialDelaySeconds * 100',
      'keeps-its-time'],
  },
  'kubelet-stop': {
    functions: {
      terminatePod: 'async (pod, { cri }) => void await cri.list()',
    },
    slip: ['deletionGracePeriodSeconds! * 1_000',
      'deletionGracePeriodSeconds! * 3_000', 'keeps-the-deadline'],
  },
};

/** Returns the starter code with the named functions replaced. */
function withFunctions(
  starter: string, functions: readonly (readonly [string, string])[],
): string {
  return functions.reduce((text, [name, made]) => {
    const own = new RegExp(String.raw`export (async )?function ${name}\(`);
    assert.match(text, own);
    return `${text.replace(own, `$1function ${name}Before(`)}
export const ${name} = ${made};`;
  }, starter);
}

for (const [slug, { functions, slip: [from, to, check] }]
  of Object.entries(STAGES)) {
  test(`${slug} pays nothing to a file that does nothing`, async () => {
    const loaded = await loadExercise(slug);
    const { starter } = loaded;
    const given = Object.entries(functions);
    const empty = given.map(([name]) => [name, '() => {}'] as const);
    assert.deepEqual(await earned(loaded, starter), []);
    assert.deepEqual(await earned(loaded, withFunctions(starter, empty)), []);
    assert.deepEqual(await earned(loaded, withFunctions(starter, given)), []);
  });

  test(`${slug} takes ${check} alone for one slip`, async () => {
    const loaded = await loadExercise(slug);
    const { exercise, solution } = loaded;
    const ids = exercise.spec.checks.map(({ id }) => id);
    assert.ok(solution.includes(from));
    assert.deepEqual(await earned(loaded, solution), ids);
    assert.deepEqual(await earned(loaded, solution.replace(from, to)),
      ids.filter((id) => id !== check));
  });
}
