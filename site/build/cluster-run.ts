// What an author writes about a lesson's cluster, made into a run: its
// scenario's text, and the steps of a recording to hold it against.
import { parse } from 'yaml';
import { milestonesOf, readMilestones }
  from '../../grader/parity/recording/index.ts';
import { recordedCrash } from '../client/crash-step.ts';
import type { ClusterProps } from './cluster-props.ts';
import type { LessonRun, RecordedRun } from '../client/lesson-run.ts';
import { checkDial } from '../widgets/player/parameter-slider.ts';
import { loadRecording } from './recordings.ts';

const SCENARIOS = import.meta.glob<string>(
  '/content/*/scenarios/*.txt',
  { query: '?raw', import: 'default' },
);

const MILESTONES = import.meta.glob<string>(
  '/recordings/milestones/*.yaml',
  { query: '?raw', import: 'default' },
);

async function scenarioText(name: string): Promise<string> {
  const [path] = Object.keys(SCENARIOS)
    .filter((each) => each.endsWith(`/${name}.txt`));
  const load = SCENARIOS[path ?? ''];
  if (load === undefined) {
    throw new Error(`there is no content/*/scenarios/${name}.txt`);
  }
  return load();
}

/** Its milestones from the crash on, if it is about one. */
export async function recordedSteps(name: string): Promise<RecordedRun> {
  // Repeats of a recording have the same steps.
  const [base = name] = name.split('.r');
  const load = MILESTONES[`/recordings/milestones/${base}.yaml`];
  if (load === undefined) {
    throw new Error(`there is no recordings/milestones/${base}.yaml`);
  }
  const file = readMilestones(base, parse(await load()));
  const { header, entries } = await loadRecording(name);
  const steps = recordedCrash(milestonesOf(entries, file), header, file);
  return { version: header.kubernetes, steps, file };
}

/** Throws where a name leads nowhere. */
export async function lessonRun(props: ClusterProps): Promise<LessonRun> {
  const { recording, ...rest } = props;
  const scenario = await scenarioText(props.scenario);
  if (props.dial) checkDial(props.dial, scenario);
  return {
    ...rest, scenario,
    ...(recording === undefined
      ? {} : { recorded: await recordedSteps(recording) }),
  };
}
