// What a container has written, line by line with the machine's time.
// Upstream: containerd, internal/cri/io/logger.go, and the kubelet's rotation
// of log files. Different: kept in memory, and never more than a few
// thousand lines.

import { Signal } from '../../machinery/base/signal.ts';
import type {
  LogLine, LogPart, LogQuery,
} from '../../node/container-runtime/shim.ts';

/** The log keeps at least so many lines. It drops the older half when it holds
 *  twice as many. */
const LINES_KEPT = 1_000;
const LETTERS_KEPT = 100_000;
/** A longer line is cut into several. */
const LINE_MAX = 16_384;

type Stream = LogLine['stream'];

export class Log {
  #lines: LogLine[] = [];
  /** Number of dropped lines, so that positions in the log stay valid. */
  #dropped = 0;
  #letters = 0;
  /** Text whose line has not ended yet. */
  readonly #open = { stdout: '', stderr: '' };
  #isOver = false;
  /** Fired by the next line; there only while somebody waits for it. */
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

  /** The program has ended: nothing follows. */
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

  /** The wait for a line after `next`; undefined if there is no need to. */
  after(next: number): Signal | undefined {
    if (this.#isOver || next < this.#dropped + this.#lines.length) {
      return undefined;
    }
    this.#more ??= new Signal();
    return this.#more;
  }

  /** All kept lines as one text, without their times. */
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
