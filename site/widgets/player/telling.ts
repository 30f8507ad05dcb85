// An object without what changes by itself, for a reader who looks for what
// somebody did: each write has a new version, kubectl notes the whole manifest
// once more, and a kubelet repeats the time of its last word and the images
// that it has. The whole object keeps all.

const UNTELLING = new Set([
  'creationTimestamp', 'images', 'lastHeartbeatTime', 'lastTransitionTime',
  'kubectl.kubernetes.io/last-applied-configuration', 'resourceVersion',
  'uid',
]);

const DATE = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/;

/** The cluster's clock starts with the epoch, so a date is a moment of the
 *  run: 'at 347 s', as on the ruler. `from` is where the ruler begins. */
function momentText(date: string, from: number): string {
  return `at ${Math.round((Date.parse(date) - from) / 1000)} s`;
}

function isEmpty(value: unknown): boolean {
  return typeof value === 'object' && value !== null
    && Object.keys(value).length === 0;
}

export function tellingPart(value: unknown, from: number): unknown {
  if (typeof value === 'string') {
    return DATE.test(value) ? momentText(value, from) : value;
  }
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => tellingPart(item, from));
  return Object.fromEntries(Object.entries(value).flatMap(([key, inner]) => {
    if (UNTELLING.has(key)) return [];
    const part = tellingPart(inner, from);
    return isEmpty(part) && !isEmpty(inner) ? [] : [[key, part]];
  }));
}
