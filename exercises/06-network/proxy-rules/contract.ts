// The types for one node's Service rules, which proxy.ts computes. The
// kube-proxy that calls your code watches the cluster and writes the rules into
// the node's kernel.

import type { discoveryv1, NodeName, v1 } from '#engine';

/** A destination to which a rule may send a connection. */
export interface Target {
  /** The endpoint's address. Only the first of its `addresses` counts. */
  readonly ip: string;
  /** The port on which the endpoint listens. */
  readonly port: number;
  /** The probability, from 0 to 1, that this target takes a connection that no
   *  earlier target took. */
  readonly chance: number;
}

/** The rule for new connections to one port of one Service. */
export interface Rule {
  /** The Service's `spec.clusterIP`. */
  readonly ip: string;
  /** The port that clients connect to: the `port` of an entry in
   *  `spec.ports`. */
  readonly port: number;
  /** Targets are tried in order, and a connection that no target takes is
   *  dropped. With 'reject', the connection is refused immediately. With
   *  'drop', the client gets no response and waits until it times out. */
  readonly to: readonly Target[] | 'reject' | 'drop';
}

/** The exports that the harness expects in your file. */
export interface Learner {
  /** Returns all rules for the node `on`, in any order. This function is called
   *  with the Services and slices of all namespaces whenever one of them
   *  changes, and must not modify them.
   *  You can ignore protocols, because the function is called once per protocol
   *  and sees only that protocol's ports. Node ports and session affinity are
   *  added for you. */
  compile(
    services: readonly v1.Service[],
    slices: readonly discoveryv1.EndpointSlice[],
    on: NodeName,
  ): readonly Rule[];
}
