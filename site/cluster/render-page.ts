// Renders the cluster page from the worker's updates, redrawing only the parts
// that changed.
import type { CountedPod } from '../../grader/scenario/index.ts';
import type { FigureItem } from '../widgets/figure/figure-data.ts';
import type { PageUpdate } from './worker-messages.ts';
import { EMPTY_FIGURE, Picture } from './diagram.ts';
import type { LogLine } from './event-log.ts';
import type { CommandResult } from './script-runner.ts';
import type { Command } from './session-script.ts';
import { showDeeds, showTold, timeWords } from './transcript-view.ts';
import { showTroubles } from './active-faults-view.ts';
import { showWorkloads } from './workloads-view.ts';

const NOTHING: PageUpdate = {
  at: 0, end: 0, isPlaying: false, deeds: [], told: { after: 0, lines: [] },
  census: { nodes: [], waiting: [], workloads: [] }, figure: EMPTY_FIGURE,
};

export class Screen {
  readonly #root: HTMLElement;
  #picture: Picture | undefined;
  #shown = NOTHING;
  #told: LogLine[] = [];
  /** The number of commands after the displayed time, and of event log lines up
   *  to it, at the last render. Used to skip needless redraws. */
  #later = -1;
  #toldCount = -1;
  /** When the worker's last message arrived, as a performance.now()
   *  timestamp. */
  heardAt = 0;

  constructor(root: HTMLElement) {
    this.#root = root;
  }

  get shown(): PageUpdate {
    return this.#shown;
  }

  get picture(): Picture {
    return this.#picture ??= new Picture(
      this.#part('.live'), this.#part('.live-figure .story'),
      this.#part('.requests'),
    );
  }

  /** Finds a Pod by a key such as 'default/web'. */
  podNamed(key: string): CountedPod | undefined {
    const { nodes, waiting } = this.#shown.census!;
    return [...nodes.flatMap(({ pods }) => pods), ...waiting]
      .find((pod) => pod.key === key);
  }

  /** Finds an item in the current diagram by a name such as 'cloud' or
   *  'room/node-1'. */
  thingNamed(wanted: string): FigureItem | undefined {
    return this.#shown.figure?.changes
      .findLast(([, name]) => name === wanted)?.[2] ?? undefined;
  }

  /** The commands that had been run as of the time that the user is viewing. */
  get done(): readonly string[] {
    const { at, deeds = [] } = this.#shown;
    return deeds.filter((deed) => deed.at <= at).map(({ text }) => text);
  }

  /** True if a kubectl command is still running. */
  get isRunning(): boolean {
    const { at, deeds = [] } = this.#shown;
    return deeds.some((deed) =>
      deed.at <= at && (deed as Partial<CommandResult>).isWaiting === true);
  }

  /** Empties the cluster page while a new simulated cluster is starting. */
  clear(): void {
    this.show(NOTHING);
    this.#part('.time-state').textContent = 'The cluster starts.';
  }

  show(news: PageUpdate): void {
    this.heardAt = performance.now();
    this.#shown = { ...this.#shown, ...news };
    const { at, deeds = [] } = this.#shown;
    if (news.census) showWorkloads(this.#part('.workloads'), news.census);
    this.picture.show(news);
    const later = deeds.filter((deed) => deed.at > at).length;
    if (news.deeds || later !== this.#later) this.#showDeeds(deeds, later);
    this.#showTold(news);
    this.#showTime();
  }

  #part<T extends HTMLElement = HTMLElement>(selector: string): T {
    return this.#root.querySelector<T>(selector)!;
  }

  #showDeeds(deeds: readonly Command[], later: number): void {
    const { at } = this.#shown;
    this.#later = later;
    const list = this.#part('.deeds');
    const wasAtEnd = list.scrollTop + list.clientHeight
      >= list.scrollHeight - 8;
    showDeeds(list.firstElementChild!, deeds, at);
    if (wasAtEnd) list.scrollTop = list.scrollHeight;
    const forget = this.#part('.forget');
    forget.hidden = later === 0;
    forget.textContent = later === 1
      ? 'Do without the later command' : `Do without the ${later} later ones`;
    showTroubles(this.#part('.troubles'), deeds.slice(0, deeds.length - later),
      (machine) => {
        const room = this.thingNamed(`room/${machine}`);
        return room?.kind === 'room' && room.fate === 'gone';
      });
  }

  #showTold({ told }: PageUpdate): void {
    if (told) {
      this.#told.length = told.after;
      this.#told.push(...told.lines);
      this.#toldCount = -1;
    }
    const { at } = this.#shown;
    const count = this.#told.filter((line) => line.at <= at).length;
    if (count === this.#toldCount) return;
    this.#toldCount = count;
    showTold(this.#part('.happened ol'), this.#told, at);
  }

  #showTime(): void {
    const { at, end, isPlaying } = this.#shown;
    const words = timeWords(at);
    const slider = this.#part<HTMLInputElement>('.time');
    slider.max = String(Math.max(end, at, 1));
    slider.value = String(at);
    slider.setAttribute('aria-valuetext', words);
    this.#part('.clock').textContent = words;
    this.#part('.play').textContent = isPlaying ? 'Pause' : 'Play';
    const state = isPlaying ? 'Time passes.' : 'Time stands still.';
    this.#part('.time-state').textContent = at < end
      ? `${state} You look back from ${timeWords(end)}.` : state;
  }
}
