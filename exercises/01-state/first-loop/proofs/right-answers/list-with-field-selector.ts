// Lists Pods by name instead of using get, and records Events.

import type { ComponentContext, v1 } from '#engine';

export async function keepOne(
  template: v1.Pod,
  { client }: ComponentContext,
): Promise<void> {
  const { name, namespace } = template.metadata;
  const { items: [pod] } = await client.pods.list({
    namespace: namespace!, fieldSelector: `metadata.name=${name}`,
  });
  if (pod === undefined) {
    const made = await client.pods.create(template);
    client.events.event(made, 'Normal', 'Missed', 'It was not there');
  } else if (pod.metadata.deletionTimestamp !== undefined) {
    client.events.event(pod, 'Normal', 'Leaving', 'It will be made anew');
  }
}
