// Turns a dial: the cluster runs once more, with the same seed and another
// number. Players that have one load this.
import { runWith } from './again.ts';
import type { PlayerData } from './data.ts';
import { dialled } from './dial.ts';
import type { Player } from './element.ts';

/** Keeps the player from taking the dial for its own handle. */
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
