// Reads and creates the Pod with raw HTTP requests.

import type { ComponentContext, v1 } from '#engine';

const OK = 200;
const CREATED = 201;
const NOT_FOUND = 404;

export async function keepOne(
  template: v1.Pod,
  { client }: ComponentContext,
): Promise<void> {
  const { name, namespace } = template.metadata;
  const path = `/api/v1/namespaces/${namespace}/pods`;
  const read = await client.request({ method: 'GET', path: `${path}/${name}` });
  if (read.code === OK) return;
  if (read.code !== NOT_FOUND) throw new Error(`GET: ${read.code}`);
  const made = await client.request({ method: 'POST', path, body: template });
  if (made.code !== CREATED) throw new Error(`POST: ${made.code}`);
}
