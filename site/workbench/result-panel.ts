// What the result panel shows: at each moment of a run what is known by then.
// What the reader has opened stays open, and what has the focus keeps it.
import type { CheckResult, Progress, Verdict }
  from '../../grader/verdict/verdict.ts';
import { firstFailed } from '../../grader/verdict/verdict.ts';
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import type { Bench } from './bench.ts';

type Views = typeof import('./verdict-view.ts');

export class ResultPanel {
  readonly #bench: Bench;
  /** What it says before the first run. */
  readonly #idle: string;
  #views: Views | undefined;
  /** Checks that were told to fail before there was a verdict. */
  #failed: readonly CheckResult[] = [];
  #first: string | undefined;
  /** Checks that have opened by themselves: one of them that is closed was
   *  closed by hand. */
  readonly #opened = new Set<string>();
  #hasVerdict = false;
  #progress: Progress | undefined;

  constructor(bench: Bench) {
    this.#bench = bench;
    this.#idle = this.#body.innerHTML;
  }

  /** How a verdict is drawn; not needed before the first run. */
  async load(): Promise<Views> {
    return this.#views ??= await import('./verdict-view.ts');
  }

  idle(): void {
    this.#body.innerHTML = this.#idle;
  }

  /** What was told of a run that has no verdict. */
  forget(): void {
    this.#failed = [];
    this.#first = undefined;
    this.#opened.clear();
  }

  /** A run begins, of which nothing is known. */
  begin(): void {
    this.forget();
    this.#hasVerdict = false;
    const { runningView, failedView } = this.#views!;
    this.#put('.run-head', runningView());
    this.progress(undefined);
    this.#put('.run-known', failedView([], this.#bench.data, this.#shown()));
    this.#put('.run-after', html``);
  }

  progress(progress: Progress | undefined): void {
    this.#progress = progress;
    const part = this.#body.querySelector('.run-meter');
    const isStop = part?.contains(document.activeElement) ?? false;
    this.#put('.run-meter',
      this.#views!.progressView(progress, this.#hasVerdict));
    if (isStop) part?.querySelector('button')?.focus();
  }

  /** The check that opened by itself. */
  get first(): string | undefined {
    return this.#first;
  }

  /** Before the first verdict: what is known to fail. The check that failed
   *  first is explained at once. */
  failed(checks: readonly CheckResult[]): void {
    this.#failed = checks;
    this.#first ??= checks[0]?.id;
    this.#put('.run-known', this.#views!.failedView(
      this.#failed, this.#bench.data, this.#shown(),
    ));
  }

  /** `isProvisional`: the run goes on behind it. */
  verdict(verdict: Verdict, isProvisional: boolean): void {
    const { headlineView, usedView, verdictView, afterView } = this.#views!;
    const { data } = this.#bench;
    this.#hasVerdict = true;
    // One that failed during the run is not judged where another has to hold
    // first: then that one explains more.
    const isFailed = stopsAll(verdict) || verdict.checks.some((check) => (
      check.id === this.#first && check.status !== 'pass'
      && check.status !== 'not-run'));
    if (!isFailed) this.#first = firstFailed(verdict)?.id;
    this.#put('.run-head', headlineView(verdict, isProvisional));
    this.#put('.run-known', verdictView(verdict, data, {
      ...this.#shown(), failed: stopsAll(verdict) ? this.#failed : [],
    }));
    if (isProvisional) {
      // The meter's words depend on whether there is a verdict.
      this.progress(this.#progress);
      return;
    }
    this.#put('.run-meter', usedView(verdict));
    this.#put('.run-after', afterView(verdict, data));
  }

  /** The rest of a run will not come: what is known stays. */
  stopped(): void {
    this.#put('.run-meter', this.#views!.stoppedView());
  }

  get #body(): HTMLElement {
    return this.#bench.part('.result-body');
  }

  /** Open are those that were, and the first that failed unless it was
   *  closed by hand. */
  #shown(): { open: ReadonlySet<string>; width: number } {
    const open = new Set<string>();
    const closed = new Set<string>();
    for (const button of this.#body.querySelectorAll(TOGGLE)) {
      const id = button.getAttribute('aria-controls')!.slice('check-'.length);
      const isOpen = button.getAttribute('aria-expanded') === 'true';
      (isOpen ? open : closed).add(id);
    }
    const first = this.#first;
    if (first && !(this.#opened.has(first) && closed.has(first))) {
      open.add(first);
      this.#opened.add(first);
    }
    return { open, width: this.#body.clientWidth };
  }

  #put(selector: string, markup: Html): void {
    const part = this.#body.querySelector(selector)!;
    if (part.innerHTML === markup.text) return;
    const focused = part.contains(document.activeElement)
      ? buttonText(document.activeElement!) : undefined;
    const unfolded = [...part.querySelectorAll(UNFOLDED)].map(buttonText);
    part.innerHTML = markup.text;
    for (const button of part.querySelectorAll('button')) {
      const text = buttonText(button);
      if (text === focused) button.focus();
      if (unfolded.includes(text)) button.click();
    }
  }
}

/** Its tag with what it is about: it is found by it again. */
function buttonText(button: Element): string {
  const tag = button.cloneNode() as Element;
  tag.removeAttribute('aria-expanded');
  return tag.outerHTML;
}

/** Where the reader has opened rows that were equal. */
const UNFOLDED = 'tr[hidden] [data-opens]';

/** A closed gate or an error: no check was judged, and what the reader saw fail
 *  during the run still explains something. */
function stopsAll({ gates, error }: Verdict): boolean {
  return error !== undefined || gates.some(({ status }) => status === 'fail');
}

const TOGGLE = '.check button[aria-controls]';
