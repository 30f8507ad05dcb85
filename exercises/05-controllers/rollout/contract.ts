// The types for `nextSizes` in deployment.ts, which computes one step of a
// rolling update. The function works only with numbers. The Deployment
// controller does the reads and writes.

/** The Pod counts of one version's ReplicaSet. */
export interface SetNow {
  /** The desired number of Pods. Terminating Pods are not counted. */
  readonly replicas: number;
  /** How many of those Pods can serve now. The others may be starting, broken
   *  or on an unreachable node, and you cannot tell which. */
  readonly available: number;
}

/** The current state of a rollout. */
export interface Rollout {
  /** The desired number of Pods: the Deployment's `spec.replicas`. */
  readonly replicas: number;
  /** How many Pods may exist beyond `replicas`: a number such as 1, or a
   *  percentage of `replicas` such as '25%', which is rounded up. */
  readonly maxSurge: number | string;
  /** How many Pods may be unavailable: a number, or a percentage, which is
   *  rounded down. If this and `maxSurge` both come to 0, treat this as 1,
   *  because the rollout could not proceed otherwise. */
  readonly maxUnavailable: number | string;
  /** The version that is being rolled out. It starts with no Pods. */
  readonly newSet: SetNow;
  /** The earlier versions, oldest first. A new Deployment has none, and there
   *  are several if an update began before the previous one finished. */
  readonly oldSets: readonly SetNow[];
}

/** The number of Pods that each version should have next. */
export interface Sizes {
  readonly newSet: number;
  /** One number for each of `oldSets`, in the same order. */
  readonly oldSets: readonly number[];
}

/** The exports that the harness expects in your file. */
export interface Learner {
  /** Returns the next sizes. This function is called whenever a number in `now`
   *  changes, even if its own previous result caused the change. */
  nextSizes(now: Rollout): Sizes;
}
