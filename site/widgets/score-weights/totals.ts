// Computes weighted totals of the score plugins' results. It does not import
// the engine, so pages can use it.

export interface PluginPoints {
  readonly plugin: string;
  readonly weight: number;
  /** The score for each node, from 0 to 100, in the order of `nodes`. */
  readonly points: readonly number[];
}

export interface Points {
  readonly pod: string;
  readonly nodes: readonly string[];
  readonly plugins: readonly PluginPoints[];
}

export interface Totals {
  readonly totals: readonly number[];
  /** Nodes with the highest total. */
  readonly best: readonly string[];
}

/** Computes each node's total. `weights` has one entry per plugin and defaults
 *  to the scheduler's weights. */
export function totalsWith(
  { nodes, plugins }: Pick<Points, 'nodes' | 'plugins'>,
  weights: readonly number[] = plugins.map(({ weight }) => weight),
): Totals {
  const totals = nodes.map((_, node) => (
    plugins.reduce((sum, { points }, at) => (
      sum + points[node]! * weights[at]!), 0)));
  const most = Math.max(...totals);
  return { totals, best: nodes.filter((_, node) => totals[node] === most) };
}

export function winnerText({ best }: Totals, pod: string): string {
  return best.length === 1 ? `${best[0]} gets ${pod}.`
    : `${best.join(' and ')} are equal, and either may get ${pod}.`;
}
