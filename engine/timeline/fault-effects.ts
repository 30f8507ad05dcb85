// Maps each injected fault to whether it takes its target down or brings it up.

const CHANGES: Readonly<Record<string, 'down' | 'up'>> = {
  crash: 'down', exit: 'down', stop: 'down', pause: 'down',
  sell: 'down', 'shut-down': 'down',
  start: 'up', replace: 'up',
};

/** Returns whether the target of this fault is down or up afterward. Returns
 *  undefined for faults that do neither, such as 'partition' and 'skew'. */
export function standingAfter(what: string): 'down' | 'up' | undefined {
  return CHANGES[what];
}
