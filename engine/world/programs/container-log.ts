// A container's log, with each line timestamped by the node's clock.
// Upstream: containerd, internal/cri/io/logger.go, and the kubelet's log
// rotation. Unlike upstream, the log is kept in memory and limited to a few
// thousand lines.

import { Signal } from '../../machinery/base/signal.ts';
import type {
  LogLine, LogPart, LogQuery,
} from '../../node/container-runtime/shim.ts';

/** How many lines the log retains. When it holds twice as many, it drops the
 *  older half. */
const LINES_KEPT = 1_000;
const LETTERS_KEPT = 100_000;
/** The maximum line length. Longer lines are split. */
const LINE_MAX = 16_384;

type Stream = LogLine['stream'];

export class Log {
  #lines: LogLine[] = [];
  /** Number of dropped lines, so that positions in the log stay valid. */
  #dropped = 0;
  #letters = 0;
  /** Buffered output that has not been terminated by a newline yet. */
  readonly #open = { stdout: '', stderr: '' };
  #isOver = false;
  /** Fires when the next line is written. Set only while a reader is
   *  waiting. */
  #more: Signal | undefined;

  write(text: string, stream: Stream, at: string): void {
    let from = 0;
    const whole = this.#open[stream] + text;
    for (;;) {
      const end = whole.indexOf('\n', from) + 1;
      if (end === 0 && whole.length - from < LINE_MAX) break;
      const to = end === 0 ? from + LINE_MAX : Math.min(end, from + LINE_MAX);
      this.#add({ at, stream, text: whole.slice(from, to) });
      from = to;
    }
    this.#open[stream] = whole.slice(from);
  }

  /** Flushes partial lines and marks the log as complete, after the program
   *  exits. */
  close(at: string): void {
    for (const stream of ['stdout', 'stderr'] as const) {
      const text = this.#open[stream];
      if (text !== '') this.#add({ at, stream, text });
      this.#open[stream] = '';
    }
    this.#isOver = true;
    this.#wake();
  }

  read({ from, tailLines = Infinity, since = '' }: LogQuery): LogPart {
    const { length } = this.#lines;
    const next = this.#dropped + length;
    const first = from === undefined
      ? length - tailLines : from - this.#dropped;
    const lines = this.#lines.slice(Math.max(0, first));
    const isOver = this.#isOver;
    if (since === '') return { lines, next, isOver };
    return { lines: lines.filter(({ at }) => at >= since), next, isOver };
  }

  /** Returns a signal that fires when the log has a line at position `next`.
   *  Returns undefined if that line already exists or the log is closed. */
  after(next: number): Signal | undefined {
    if (this.#isOver || next < this.#dropped + this.#lines.length) {
      return undefined;
    }
    this.#more ??= new Signal();
    return this.#more;
  }

  /** Returns all retained lines as one string, without timestamps. */
  text(): string {
    const { stdout, stderr } = this.#open;
    return this.#lines.map(({ text }) => text).join('') + stdout + stderr;
  }

  #add(line: LogLine): void {
    this.#lines.push(line);
    this.#letters += line.text.length;
    if (this.#lines.length >= 2 * LINES_KEPT
      || this.#letters >= 2 * LETTERS_KEPT) this.#drop();
    if (this.#more !== undefined) this.#wake();
  }

  #drop(): void {
    const { length } = this.#lines;
    let at = length;
    let letters = 0;
    while (at > Math.max(0, length - LINES_KEPT) && letters < LETTERS_KEPT) {
      at -= 1;
      letters += this.#lines[at]!.text.length;
    }
    this.#lines = this.#lines.slice(at);
    this.#dropped += at;
    this.#letters = letters;
  }

  #wake(): void {
    const more = this.#more;
    this.#more = undefined;
    more?.fire();
  }
}
