// How long a player stays at a step while it plays, and where it ends.
import type { Stop } from '../../../engine/entry/drawing.ts';
import type { PlayerData } from './data.ts';

const TICK_MS = 100;
const VIRTUAL_WAIT_MAX = 2_000;
const QUIET_MS = 20_000;
/** How long one watches whether the users are served after the last step. */
const TAIL_MS = 5_000;

/** `speed`: events a second, or 'time' for virtual time. */
export function pauseMs(
  stops: readonly Stop[], step: number, speed: string, hasUsers: boolean,
): number {
  const [now, next] = stops.slice(step, step + 2);
  const gap = (next?.at ?? 0) - (now?.at ?? 0);
  if (speed === 'time') {
    return Math.max(TICK_MS, Math.min(VIRTUAL_WAIT_MAX, gap));
  }
  // Silence in which people ask lasts long enough to see how they fare.
  return (hasUsers && gap > QUIET_MS ? 8_000 : 1_000) / Number(speed);
}

export interface End {
  /** Virtual time. */
  readonly at: number;
  /** The boards run on there for so long; 0 for at once. */
  readonly ms: number;
}

/** Where play ends with this step: at the run's last stop, or where it first
 *  went wrong. Where people ask, it runs on to the end of the run. Undefined
 *  where another step comes. */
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
  // If the wrong step never happened, play stops where it was due.
  const isMissed = wrongAt !== undefined && here.at <= wrongAt
    && next.at > wrongAt;
  if (isMissed) return wrongAt;
  return here.event.index === firstWrong ? here.at : undefined;
}
