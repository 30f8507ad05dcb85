// fast-check generators for Pod specs that use a wide range of fields.

import type { UserActions } from '../../grader/kit/generated-scenarios.ts';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const seconds = (min: number, max: number) => fc.integer({ min, max });
const maybe = <T>(one: Arbitrary<T>) => fc.option(one, { nil: undefined });

const probe = fc.record({
  initialDelaySeconds: fc.constantFrom(0, 0, 15),
  periodSeconds: fc.constantFrom(2, 5),
}).map((each) => ({ ...each, httpGet: { path: '/', port: 80 } }));

const common = {
  imagePullPolicy: fc.constantFrom(undefined, 'IfNotPresent', 'Always'),
  lifecycle: maybe(seconds(1, 9).map((time) =>
    ({ preStop: { exec: { command: ['sleep', String(time)] } } }))),
};

/** An nginx container. Server containers get a custom config file, because with
 *  the defaults two in one Pod would bind the same port and one would exit. */
const web = fc.record({
  image: fc.constant('nginx:1.27'), ...common,
  args: fc.constant(['-c', '/etc/own.conf']),
  readinessProbe: maybe(probe), startupProbe: maybe(probe),
  livenessProbe: maybe(probe),
});
const store = fc.record({
  image: fc.constant('redis:7'), ...common,
  args: fc.constant(['/etc/own.conf']),
});
/** A container that ignores SIGTERM, so it uses its whole grace period. */
const sleeper = fc.record({
  image: fc.constant('busybox:1.36'), ...common,
  command: fc.constant(['sleep', '3600']),
});
const worker = fc.record({
  image: fc.constant('busybox:1.36'), ...common,
  command: fc.tuple(seconds(2, 20), fc.constantFrom(0, 0, 1))
    .map(([time, code]) => ['sh', '-c', `sleep ${time}; exit ${code}`]),
});

const init = seconds(1, 6).map((time) =>
  ({ image: 'busybox:1.36', command: ['sleep', String(time)] }));
const sidecar = fc.oneof(web, store, sleeper)
  .map((one) => ({ ...one, restartPolicy: 'Always' }));

function named(prefix: string, containers: readonly object[]): object[] {
  return containers.map((each, i) => ({ name: `${prefix}-${i}`, ...each }));
}

/** A container's resource requests and host ports, which affect scheduling. */
const demands = fc.record({
  resources: maybe(fc.record({
    cpu: fc.constantFrom('100m', '1', '3', '5'),
    memory: fc.constantFrom('64Mi', '3Gi'),
  }).map((requests) => ({ requests }))),
  ports: maybe(fc.constantFrom('TCP', 'UDP').map((protocol) =>
    [{ containerPort: 80, hostPort: 8080, protocol }])),
});

const tolerations = fc.array(fc.record({
  key: fc.constantFrom('maintenance', 'dedicated', undefined),
  effect: fc.constantFrom('NoExecute', undefined, 'NoSchedule'),
  tolerationSeconds: fc.constantFrom(undefined, 20, 0, 7, 45),
}).map(({ tolerationSeconds, ...each }) => ({
  ...each, operator: 'Exists',
  // The API server accepts tolerationSeconds only with NoExecute.
  ...each.effect === 'NoExecute' ? { tolerationSeconds } : {},
})), { maxLength: 2 });

const HOST = 'kubernetes.io/hostname';
const places = fc.record({
  nodeSelector: maybe(fc.constantFrom(
    { [HOST]: 'node-2' }, { disk: 'fast' }, { [HOST]: 'node-3', disk: 'slow' },
  )),
  affinity: maybe(fc.record({
    operator: fc.constantFrom('In', 'NotIn'),
    values: fc.subarray(['node-1', 'node-2', 'node-3'], { minLength: 1 }),
    kind: fc.constantFrom('required', 'required', 'preferred'),
  }).map(({ kind, ...rule }) => {
    const term = { matchExpressions: [{ key: HOST, ...rule }] };
    return { nodeAffinity: kind === 'required' ? {
      requiredDuringSchedulingIgnoredDuringExecution:
        { nodeSelectorTerms: [term] },
    } : {
      preferredDuringSchedulingIgnoredDuringExecution:
        [{ weight: 1, preference: term }],
    } };
  })),
});

/** Generates a Pod `spec` with containers named init-0, app-0 and so on. */
export function podSpecs(
  { also = [], hasSidecars = true }: Pick<UserActions, 'also' | 'hasSidecars'>,
): Arbitrary<object> {
  const app = fc.oneof(web, store, sleeper, worker);
  const isChoosy = also.includes('demands');
  return fc.record({
    restartPolicy: fc.constantFrom('Always', 'Always', 'OnFailure', 'Never'),
    terminationGracePeriodSeconds: fc.constantFrom(undefined, 3, 12),
    initContainers: fc.array(hasSidecars ? fc.oneof(init, sidecar) : init,
      { maxLength: 2 }),
    containers: fc.array(isChoosy
      ? fc.tuple(app, demands).map(([one, more]) => ({ ...one, ...more }))
      : app, { minLength: 1, maxLength: 3 }),
    ...also.length === 0 ? {} : { tolerations },
    place: isChoosy ? places : fc.constant({}),
  }).map(({ initContainers, containers, place, ...spec }) => ({
    ...spec, ...place,
    initContainers: named('init', initContainers),
    containers: named('app', containers),
  }));
}
