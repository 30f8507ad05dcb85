// The kinds that the simulated API server serves, by their exported type names.
import { apiVersionOf, RESOURCES } from '../../engine/index.ts';

/** Qualified type names, such as 'v1.Pod' and 'appsv1.Deployment'. */
export const SERVED: ReadonlySet<string> = new Set(RESOURCES.map((resource) => {
  const [version, group = ''] = apiVersionOf(resource).split('/').reverse();
  return `${group.split('.')[0]}${version}.${resource.kind}`;
}));
