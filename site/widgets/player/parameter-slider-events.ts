// Reruns a scenario with the same seed when the reader moves the parameter
// slider (the "dial"). This file is loaded only for players that have such a
// slider.
import { runWith } from './again.ts';
import type { PlayerData } from './data.ts';
import { dialled } from './parameter-slider.ts';
import type { Player } from './element.ts';

/** Handles the parameter slider's events. Stops their propagation, so that the
 *  player does not mistake them for events of its time slider. */
export function listenToDial(player: Player, data: PlayerData): void {
  player.dataset['ready'] = '';
  const { again, seed } = data;
  const input = player.querySelector<HTMLInputElement>('.dial input');
  if (input === null || again?.dial === undefined) return;
  const { dial } = again;
  const chosen = (): number => dial.values[Number(input.value)]!;
  input.addEventListener('input', (event) => {
    event.stopPropagation();
    input.setAttribute('aria-valuetext', String(chosen()));
    input.nextElementSibling!.textContent = String(chosen());
  });
  input.addEventListener('keydown', (event) => event.stopPropagation());
  input.addEventListener('change', (event) => {
    event.stopPropagation();
    void runWith(player, dialled(again, dial, chosen()), seed, '.dial input');
  });
}
