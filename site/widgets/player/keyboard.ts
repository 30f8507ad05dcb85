// Keyboard navigation for the timeline player, which steps through a simulation
// run.
import type { Stop } from '../../../engine/entry/drawing.ts';
import type { PlayerData } from './data.ts';

const SECOND_MS = 1_000;

function found(index: number): number | undefined {
  return index === -1 ? undefined : index;
}

/** Returns the step to move to after a key press, or undefined for other keys.
 *  The up arrow moves forward in the slider but backward in the table. */
export function stepFor(
  { key, shiftKey }: KeyboardEvent, isSlider: boolean,
  step: number, stops: readonly Stop[], data: PlayerData,
): number | undefined {
  const now = stops[step]?.at ?? 0;
  const down = isSlider ? -1 : 1;
  const isFar = shiftKey && /^Arrow[LR]/.test(key);
  switch (isFar ? `Shift+${key}` : key) {
    case 'Shift+ArrowRight':
      return found(stops.findIndex(({ at }) => at >= now + SECOND_MS));
    case 'Shift+ArrowLeft':
      return Math.max(0, stops.findLastIndex(({ at }) => (
        at <= now - SECOND_MS
      )));
    case 'ArrowLeft': return step - 1;
    case 'ArrowRight': return step + 1;
    case 'ArrowUp': return step - down;
    case 'ArrowDown': return step + down;
    case 'Home': return 0;
    case 'End': return stops.length - 1;
    case 'j':
    case 'J': return found(data.events.findIndex((each, index) => (
      index > step && each.isYours)));
    case 'f':
    case 'F': return found(data.events.findIndex(({ index }) => (
      index === data.firstWrong)));
    default: return undefined;
  }
}
