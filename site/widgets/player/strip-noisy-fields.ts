// Strips noisy fields from an object so that meaningful changes stand out:
// versions, timestamps, kubectl's last-applied annotation and a node's image
// list. The full object view keeps them.

const UNTELLING = new Set([
  'creationTimestamp', 'images', 'lastHeartbeatTime', 'lastTransitionTime',
  'kubectl.kubernetes.io/last-applied-configuration', 'resourceVersion',
  'uid',
]);

const DATE = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/;

/** Formats a date as a time on the player's time axis, such as 'at 347 s'. The
 *  simulated clock starts at the Unix epoch, and the axis starts at `from`. */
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
