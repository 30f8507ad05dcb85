// Decodes the manifest of a static Pod for the kubelet, with the same
// defaulting and validation as the API server.
// Upstream: tryDecodeSinglePod in pkg/kubelet/config/common.go, which also uses
// the API server's scheme and validation.

import { pods } from '../../../machinery/api/resource.ts';
import { applyDefaults } from '../defaulting/index.ts';
import { pod as POD } from '../kinds/pod.ts';
import { invalid } from '../refusals.ts';
import { decode } from '../validation/decode.ts';
import { validateCreate } from '../validation/index.ts';

/** Defaults and validates a Pod as a create request would, and throws an
 *  ApiError if it is invalid. A value that is not a Pod is returned
 *  unchanged. */
export function podOfManifest(value: unknown): unknown {
  const { kind } = (value ?? {}) as { readonly kind?: unknown };
  if (kind !== 'Pod') return value;
  const read = decode(pods, value);
  const namespace = read.metadata.namespace ?? 'default';
  const metadata = { ...read.metadata, namespace };
  const found = applyDefaults(pods, { ...read, metadata });
  const causes = validateCreate(POD, found);
  if (causes.length > 0) throw invalid(pods, metadata.name ?? '', causes);
  return found;
}
