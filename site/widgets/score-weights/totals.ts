// Adds up the points that plugins give to nodes, with any weights. It knows no
// engine, so a page can do it.

export interface PluginPoints {
  readonly plugin: string;
  readonly weight: number;
  /** 0 to 100 for each node, in their order. */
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

/** `weights`: by plugin, in their order; absent: those of the scheduler. */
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
