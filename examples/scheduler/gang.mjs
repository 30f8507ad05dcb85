// gang.mjs
// Gang scheduling: Pods with the same `gang` label are bound all together or
// not at all. The `gang-size` label gives the number of Pods in the gang.

/** @type {import('clusterwright').SchedulerPlugin} */
export const gang = {
  name: 'Gang',

  permit(pod, nodeName, { args, waitingPods }) {
    const { gang: name, 'gang-size': size } = pod.metadata.labels ?? {};
    if (name === undefined) return undefined;
    const others = membersOf(name, waitingPods);
    if (others.length + 1 < Number(size)) {
      return { waitMs: args.patienceSeconds * 1_000 };
    }
    for (const each of others) each.allow();
    return undefined;
  },

  // If one Pod fails or times out, rejects the rest to free their reservations.
  unreserve(pod, nodeName, { waitingPods }) {
    for (const each of membersOf(pod.metadata.labels?.gang, waitingPods)) {
      each.reject('its gang is not complete');
    }
  },
};

function membersOf(name, waitingPods) {
  return [...waitingPods].filter(({ pod }) =>
    name !== undefined && pod.metadata.labels?.gang === name);
}
