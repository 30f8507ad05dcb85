// Playback timing: how long the player shows each step, and where it stops.
import type { Stop } from '../../../engine/entry/drawing.ts';
import type { PlayerData } from './data.ts';

const TICK_MS = 100;
const VIRTUAL_WAIT_MAX = 2_000;
const QUIET_MS = 20_000;
/** After the last step, the player animates the run's remaining user requests
 *  over this much real time. */
const TAIL_MS = 5_000;

/** Returns how long to show a step. `speed` is in events per second, or 'time'
 *  to follow simulated time. */
export function pauseMs(
  stops: readonly Stop[], step: number, speed: string, hasUsers: boolean,
): number {
  const [now, next] = stops.slice(step, step + 2);
  const gap = (next?.at ?? 0) - (now?.at ?? 0);
  if (speed === 'time') {
    return Math.max(TICK_MS, Math.min(VIRTUAL_WAIT_MAX, gap));
  }
  // Show a step longer if a long stretch of simulated time with user traffic
  // follows it, so that the reader can see whether the requests succeed.
  return (hasUsers && gap > QUIET_MS ? 8_000 : 1_000) / Number(speed);
}

export interface End {
  /** The simulated time at which playback ends. */
  readonly at: number;
  /** How long the figure takes to animate to the simulated time `at`, in real
   *  milliseconds, or 0 to jump there. */
  readonly ms: number;
}

/** Returns how playback ends at this step, or undefined if another step
 *  follows. Playback ends at the last step or at the learner's first mistake.
 *  In a run with user traffic and no mistake, time keeps running after the last
 *  step until the run ends. */
export function endsAt(
  data: PlayerData, stops: readonly Stop[], step: number,
): End | undefined {
  const { traffic, wrongAt, to } = data;
  const [here] = stops.slice(step);
  const isLast = step >= stops.length - 1;
  if (here && isLast && traffic && wrongAt === undefined && to > here.at) {
    return { at: to, ms: TAIL_MS };
  }
  const at = stopsAt(data, stops, step);
  return at === undefined ? undefined : { at, ms: 0 };
}

function stopsAt(
  { firstWrong, wrongAt }: PlayerData, stops: readonly Stop[], step: number,
): number | undefined {
  const [here, next] = stops.slice(step, step + 2);
  if (here === undefined) return 0;
  if (next === undefined) return Math.max(here.at, wrongAt ?? 0);
  // If the learner's mistake is a missing step, playback stops at the time when
  // that step was due.
  const isMissed = wrongAt !== undefined && here.at <= wrongAt
    && next.at > wrongAt;
  if (isMissed) return wrongAt;
  return here.event.index === firstWrong ? here.at : undefined;
}
