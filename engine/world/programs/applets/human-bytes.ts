// Formats sizes in human-readable units. Upstream: busybox,
// libbb/human_readable.c.

/** Formats a byte count, such as '4.0K' or '93.4G'. */
export function humanBytes(bytes: number): string {
  let left = bytes;
  let unit = '';
  for (const next of ['K', 'M', 'G', 'T']) {
    if (left < 1_024) break;
    left /= 1_024;
    unit = next;
  }
  return unit === '' ? String(left) : left.toFixed(1) + unit;
}
