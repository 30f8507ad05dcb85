// The data model of an experiment: a few simulation runs that differ by options
// that the reader picks. The build computes them all and embeds them in the
// page.

/** The state right after one event. `S` is the data for its picture. */
export interface Moment<S> {
  /** A one-sentence caption. Names are enclosed in asterisks. */
  readonly says: string;
  readonly because: string;
  /** The label of the slider segment that this step belongs to. */
  readonly stretch: string;
  /** Set for repetitive steps, which playback goes through quickly. */
  readonly isQuick?: boolean;
  readonly scene: S;
}

export interface Variant<S> {
  /** Index of the chosen option, for each of the experiment's choices. */
  readonly chosen: readonly number[];
  /** A summary of the result, short enough for an option's tile. */
  readonly outcome: string;
  readonly isTrouble: boolean;
  readonly moments: readonly Moment<S>[];
}

export interface Choice {
  readonly legend: string;
  /** Each option's label, as a list of lines. */
  readonly options: readonly (readonly string[])[];
}

export type ExperimentName = 'turnstiles' | 'gap' | 'storm' | 'sale';

export interface Experiment<S = unknown> {
  readonly name: ExperimentName;
  /** The groups of options. The last group also shows each option's outcome. */
  readonly choices: readonly Choice[];
  /** One run per combination of options. The first is selected initially. */
  readonly variants: readonly Variant<S>[];
}

export function variantOf<S>(
  { variants }: Experiment<S>, chosen: readonly number[],
): Variant<S> {
  const found = variants.find((each) => each.chosen.join() === chosen.join());
  if (found === undefined) throw new Error(`no run for ${chosen.join(', ')}`);
  return found;
}
