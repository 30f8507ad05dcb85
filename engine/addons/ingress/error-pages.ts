// Builds the error and redirect responses that the Ingress router generates
// itself, and the steps that record them in a request's trace.
// Upstream: nginx's error pages.

import type { Key } from '../../machinery/api/meta.ts';
import type { IngressHop, IngressStep }
  from '../../machinery/packets/ingress-hop.ts';
import type { Delivery } from '../../machinery/packets/packet.ts';

/** The Ingress controller Pod that accepted a request, and its node. */
export interface RouterPod {
  readonly node: string;
  readonly pod: Key;
}

const TITLES = {
  308: 'Permanent Redirect', 400: 'Bad Request', 404: 'Not Found',
  502: 'Bad Gateway', 503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
} as const;

export function hopAt(place: RouterPod, step: IngressStep): IngressHop {
  return { hop: 'ingress', ...place, ...step };
}

export function ownAnswer(
  status: keyof typeof TITLES,
  hop: IngressHop,
): Delivery {
  const title = `${status} ${TITLES[status]}`;
  return {
    outcome: 'ok', status, hops: [hop],
    body: `<html>\n<head><title>${title}</title></head>\n<body>\n<center><h1>${
      title}</h1></center>\n<hr><center>nginx</center>\n</body>\n</html>\n`,
  };
}
