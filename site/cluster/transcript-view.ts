// Renders the cluster page's command transcript (past and scheduled commands,
// with times and output) and its event log. Nothing is parsed as HTML.
import { CTRL_C, keysCommand, keysSentBy, shellOpenedBy }
  from '../../engine/entry/container-shell.ts';
import { fill, part } from './keyed-list.ts';
import type { ItemRenderer } from './keyed-list.ts';
import type { CommandResult } from './script-runner.ts';
import type { Command } from './session-script.ts';
import { lastTold } from './event-log.ts';
import type { LogLine, RepeatedLine } from './event-log.ts';

/** Formats a duration, such as '12.345 s' or '3 min 5 s'. */
export function timeWords(ms: number): string {
  const seconds = Math.floor(ms / 1_000);
  if (seconds < 60) return `${(ms / 1_000).toFixed(3)} s`;
  const [minutes, rest] = [Math.floor(seconds / 60), seconds % 60];
  if (minutes < 60) return `${minutes} min ${rest} s`;
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min ${rest} s`;
}

/** Creates a button that shows the time `at` and seeks to `to`. */
function timeButton(at: number, to = Math.ceil(at)): HTMLElement {
  const button = part('button', 'time-button mono');
  (button as HTMLButtonElement).type = 'button';
  pointTo(button, at, to);
  return button;
}

function pointTo(button: HTMLElement, at: number, to = Math.ceil(at)): void {
  button.textContent = timeWords(at);
  button.dataset['at'] = String(to);
}

/** Creates a button that goes back in time to just before a command was run, so
 *  that the user can discard the command. */
function beforeButton({ at }: Command): HTMLElement {
  const button = timeButton(at, Math.max(0, at - 1));
  button.title = 'Rewind to just before this command';
  return button;
}

type Line = Partial<CommandResult> & Command & { readonly isLater: boolean };

const LINE: ItemRenderer<Line> = {
  key: ({ at, text }) => `${at} ${text}`,
  make: (deed) => {
    const { input } = deed;
    const keys = keysSentBy(deed.text);
    const text = keys ?? shellOpenedBy(deed.text) ?? deed.text;
    const line = part('li', 'deed');
    const head = part('p', 'deed-head');
    const stop = part('button', 'stop-button', 'Ctrl-C');
    (stop as HTMLButtonElement).type = 'button';
    stop.dataset['line'] = keys === undefined
      ? 'interrupt' : keysCommand(CTRL_C);
    stop.setAttribute('aria-label', `Ctrl-C: stop ${text}`);
    const typed = part('code', 'deed-text', text);
    if (keys !== undefined) typed.prepend(part('span', 'shell-prompt'));
    head.append(beforeButton(deed), typed, stop);
    line.append(head);
    if (input !== '') {
      const more = part('details', 'deed-input');
      more.append(part('summary', '', 'Show the input'),
        part('pre', 'deed-output', input));
      line.append(more);
    }
    line.append(part('pre', 'deed-output said'));
    return line;
  },
  update(line, { output, isWaiting, hasFailed, isLater, isSilent, shell }) {
    line.querySelector('.shell-prompt')
      ?.replaceChildren(`${shell?.typedAt ?? '#'} `);
    line.classList.toggle('later', isLater);
    line.classList.toggle('failed', hasFailed === true && !isLater);
    const isRunning = isWaiting === true && !isLater;
    line.querySelector<HTMLElement>('.stop-button')!.hidden = !isRunning;
    const said = line.querySelector<HTMLElement>('.said')!;
    print(said, output ?? '');
    const isTable = /\S {2,}\S/.test(output ?? '');
    said.classList.toggle('columns', isTable);
    // A wide table scrolls, which has to work with the keyboard too.
    if (isTable) said.tabIndex = 0;
    said.classList.toggle('running', isRunning);
    said.hidden = isLater || isSilent === true || (output === '' && !isRunning);
  },
};

/** Appends only the new text, so that screen readers do not repeat the rest. */
function print(element: HTMLElement, text: string): void {
  const old = element.textContent;
  if (text.startsWith(old)) element.append(text.slice(old.length));
  else element.textContent = text;
}

export function showDeeds(
  list: Element, deeds: readonly (CommandResult | Command)[], at: number,
): void {
  fill(list, deeds.map((deed) => ({ ...deed, isLater: deed.at > at })), LINE);
}

const TOLD: ItemRenderer<RepeatedLine> = {
  key: ({ first, text }) => `${first} ${text}`,
  make: ({ at, text }) => {
    const line = part('li', 'told');
    const words = part('span', 'told-text', text);
    words.append(part('span', 'told-times'));
    line.append(timeButton(at), words);
    return line;
  },
  update(line, { at, times }) {
    pointTo(line.firstElementChild as HTMLElement, at);
    line.querySelector('.told-times')!.textContent
      = times === 1 ? '' : ` (${times} times)`;
  },
};

export function showTold(
  list: Element, told: readonly LogLine[], at: number,
): void {
  fill(list, lastTold(told, at), TOLD);
}
