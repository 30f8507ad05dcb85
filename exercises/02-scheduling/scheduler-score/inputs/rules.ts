// The rules that single variants test. Each completes "look at" in a failure
// message.

export const LOOK = {
  defaults: 'how you fill in each missing request of each container, '
    + 'including init containers',
  zero: 'how you treat an explicit request of 0, which gets no default',
  total: "how you compute a Pod's total request (podRequests does it for you)",
  counted: "which of the node's Pods you count: all but the finished ones",
  negative: 'how you score a resource that is overcommitted, which counts as 0',
  float: 'how you compute a percentage: multiply by 100 before you divide',
  tolerated: 'which taints you count: only those that no toleration matches',
  owner: 'how you recognize a sibling, which is by the uid of its controller',
  bare: 'how you treat Pods without a controller, which have no siblings',
  active: 'which siblings you count: all but finished and terminating ones',
  small: 'when you apply the defaults, which never replace a smaller request',
  recreated: 'what you keep between calls, because a new Pod can reuse a name',
} as const;
