// Lets the grader run a submission's scenarios in another thread or process.
// This file has both ends of the protocol, which matches responses to requests
// by ID.

import type { Finding } from './finding.ts';
import type { LineLocations } from '../debug/locate-line.ts';
import type { Program } from '../sandbox/sandbox.ts';
import type { TraceJob, TrialHost, TrialJob } from './trial-host.ts';

/** A message channel for values that support structured cloning. */
export interface Link {
  post(message: unknown): void;
  listen(hear: (message: unknown) => void): void;
}

/** A compiled submission. The remote end loads the exercise itself. */
export interface Submitted {
  /** The exercise's slug. */
  readonly exercise: string;
  readonly program: Program;
}

type Request =
  | { readonly open: Submitted }
  | { readonly play: TrialJob }
  | { readonly trace: TraceJob }
  | { readonly close: true };
type Asked = Request & { readonly id: number };
/** A response's payload, which is undefined for `open` and `close`. */
type Found = Finding | LineLocations | undefined;
interface Answer {
  readonly id: number;
  readonly found?: Found;
  readonly error?: string;
}

interface Waiting {
  readonly resolve: (found: Found) => void;
  readonly reject: (error: Error) => void;
}

/** The grader's client for a simulation engine in another thread or process. It
 *  handles one submission at a time. */
export class RemoteEngine {
  readonly #link: Link;
  readonly #atOnce: number;
  readonly #waiting = new Map<number, Waiting>();
  #asked = 0;
  #fault: Error | undefined;

  constructor(link: Link, atOnce: number) {
    this.#link = link;
    this.#atOnce = atOnce;
    link.listen((answer) => this.#hear(answer as Answer));
  }

  open(submitted: Submitted): TrialHost {
    const loaded = this.#ask({ open: submitted });
    // Avoid an unhandled rejection if the caller never awaits `loaded`.
    loaded.catch(() => {});
    return {
      atOnce: this.#atOnce,
      loaded: async () => {
        await loaded;
      },
      play: async (job) => await this.#ask({ play: job }) as Finding,
      trace: async (job) => await this.#ask({ trace: job }) as LineLocations,
      close: async () => {
        await this.#ask({ close: true }).catch(() => {});
      },
    };
  }

  /** Rejects all pending and future requests after the remote end has died. */
  lose(fault: Error): void {
    this.#fault = fault;
    for (const { reject } of this.#waiting.values()) reject(fault);
    this.#waiting.clear();
  }

  #ask(request: Request): Promise<Found> {
    if (this.#fault !== undefined) return Promise.reject(this.#fault);
    this.#asked += 1;
    const id = this.#asked;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      this.#link.post({ ...request, id });
    });
  }

  #hear({ id, found, error }: Answer): void {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (error === undefined) waiting?.resolve(found);
    else waiting?.reject(new Error(error));
  }
}

/** Serves the grader's requests inside a worker thread or process. `open`
 *  creates the object that runs a submission's scenarios. */
export function serveTrials(
  link: Link, open: (submitted: Submitted) => Promise<TrialHost>,
): void {
  let host: Promise<TrialHost> | undefined;
  const answer = async (asked: Asked): Promise<Found> => {
    if ('open' in asked) {
      host = open(asked.open);
      await (await host).loaded();
      return undefined;
    }
    if ('play' in asked) return (await host!).play(asked.play);
    if ('trace' in asked) return (await host!).trace(asked.trace);
    await (await host)?.close();
    return undefined;
  };
  link.listen((message) => {
    const asked = message as Asked;
    const { id } = asked;
    answer(asked).then(
      (found) => link.post(found === undefined ? { id } : { id, found }),
      (error: Error) => link.post({ id, error: error.message }),
    );
  });
}
