// Contract of an experiment: a few runs of the engine that differ by what the
// reader chooses. The build plays them all, and a page holds this plain data.

/** State right after one event. `S` is what its picture is drawn from. */
export interface Moment<S> {
  /** One sentence; what stands between asterisks is a name. */
  readonly says: string;
  readonly because: string;
  /** Name of its stretch on the handle's track. */
  readonly stretch: string;
  /** Set for one of many that are alike, through which playing hurries. */
  readonly isQuick?: boolean;
  readonly scene: S;
}

export interface Variant<S> {
  /** Index of the chosen option, for each of the experiment's choices. */
  readonly chosen: readonly number[];
  /** Result in a few words, which fit on a tile. */
  readonly outcome: string;
  readonly isTrouble: boolean;
  readonly moments: readonly Moment<S>[];
}

export interface Choice {
  readonly legend: string;
  /** Words of each option, line by line. */
  readonly options: readonly (readonly string[])[];
}

export type ExperimentName = 'turnstiles' | 'gap' | 'storm' | 'sale';

export interface Experiment<S = unknown> {
  readonly name: ExperimentName;
  /** Options of the last choice show their outcomes. */
  readonly choices: readonly Choice[];
  /** One for each combination of options. Pages begin with the first. */
  readonly variants: readonly Variant<S>[];
}

export function variantOf<S>(
  { variants }: Experiment<S>, chosen: readonly number[],
): Variant<S> {
  const found = variants.find((each) => each.chosen.join() === chosen.join());
  if (found === undefined) throw new Error(`no run for ${chosen.join(', ')}`);
  return found;
}
