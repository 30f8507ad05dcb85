// Applies the filters chosen in the timeline player to the rows of its event
// table.

export function filterRows(player: HTMLElement): void {
  const [actor = '', object = ''] = [...player
    .querySelectorAll<HTMLSelectElement>('[data-filter]')]
    .map(({ value }) => value);
  const beats = player.querySelector<HTMLInputElement>('.filters input');
  for (const row of player.querySelectorAll<HTMLElement>('.row')) {
    const data = row.dataset;
    const isBeat = data['object']?.startsWith('lease/') === true;
    row.hidden = (actor !== '' && data['actor'] !== actor)
      || (object !== '' && data['object'] !== object)
      || (isBeat && beats?.checked === true);
  }
}
