// Builds workload manifests as single lines of JSON, so that they can be
// embedded in a scenario's `apply` command.

/** The images that rollouts switch between. Workloads start with the first. */
export const IMAGES = ['busybox:1.36', 'busybox:1.37', 'busybox:1.35'] as const;

export type Fields = Readonly<Record<string, unknown>>;

/** A workload to create: its kind, name, and the spec fields other than the Pod
 *  template. */
export interface Made {
  readonly kind: string;
  /** The object's name, which is also the value of its Pods' `app` label. */
  readonly name: string;
  readonly spec: Fields;
}

const SECONDS_OF_WORK = '4';

function podTemplate({ kind, name }: Made): Fields {
  const ends = kind === 'Job' || kind === 'CronJob';
  return {
    metadata: { labels: { app: name } },
    spec: {
      terminationGracePeriodSeconds: 2,
      ...ends && { restartPolicy: 'Never' },
      containers: [{
        name: 'c', image: IMAGES[0],
        command: ['sleep', ends ? SECONDS_OF_WORK : '99999'],
      }],
    },
  };
}

export function manifestOf(made: Made): string {
  const { kind, name, spec } = made;
  const template = podTemplate(made);
  const isOfJobs = kind === 'Job' || kind === 'CronJob';
  const selector = { matchLabels: { app: name } };
  return JSON.stringify({
    apiVersion: isOfJobs ? 'batch/v1' : 'apps/v1', kind, metadata: { name },
    spec: kind === 'CronJob'
      ? { ...spec, jobTemplate: { spec: { template } } }
      : { ...spec, ...!isOfJobs && { selector }, template },
  });
}
