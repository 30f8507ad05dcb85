// The page's end of the language service: starts on first use, and answers
// nothing rather than in error when it cannot be had.
import type { Program, SubmissionError } from '../../grader/sandbox/sandbox.ts';
import type { Ground, LearnerFile } from '../../grader/sandbox/index.ts';
import { fetchJson } from '../client/versioned-files.ts';
import { workerFailure } from '../client/load-failure.ts';

export interface Problem {
  readonly from: number;
  readonly to: number;
  readonly message: string;
  readonly severity: 'error' | 'info';
}

export interface Completion {
  readonly name: string;
  readonly kind: string;
  readonly sort: string;
}

/** What there is to say of a name. */
export interface Told {
  /** Its signature. */
  readonly code: string;
  /** The sentences of its doc comment. */
  readonly text: string;
  /** Its place in the reference. */
  readonly href?: string;
}

export interface Hover extends Told {
  readonly from: number;
  readonly to: number;
}

/** A call that is being written: its signature in three pieces, the one in
 *  the middle the parameter that comes next. */
export interface CallHelp {
  /** Where its arguments begin. */
  readonly at: number;
  readonly before: string;
  readonly parameter: string;
  readonly after: string;
  readonly text: string;
}

/** A program for a realm, or why the learner's file cannot become one. */
export type Made =
  | { readonly program: Program; readonly error?: undefined }
  | {
    readonly program?: undefined;
    readonly error: Pick<SubmissionError, 'kind' | 'message' | 'where'>;
  };

export interface LanguageMethods {
  init(files: Readonly<Record<string, string>>, text: string): Promise<void>;
  set(text: string): Promise<void>;
  check(): Promise<readonly Problem[]>;
  /** Needs no init: TypeScript is here, and loaded once. */
  program(ground: Ground, learner: LearnerFile): Promise<Made>;
  complete(at: number): Promise<readonly Completion[]>;
  /** What a completion at this place stands for. */
  describe(at: number, name: string): Promise<Told | undefined>;
  hover(at: number): Promise<Hover | undefined>;
  callHelp(at: number): Promise<CallHelp | undefined>;
}

interface Waiting {
  readonly resolve: (result: never) => void;
  readonly reject: (error: Error) => void;
}

interface Answer {
  readonly id: number;
  readonly result?: never;
  readonly error?: string;
}

export class Language {
  readonly #typesPath: string;
  readonly #contract: string;
  readonly #waiting = new Map<number, Waiting>();
  #worker: Worker | undefined;
  #ready: Promise<void> | undefined;
  #count = 0;

  /** `typesPath` is that of a file of the build with path -> text; `contract`
   *  is the exercise's own. */
  constructor(typesPath: string, contract: string) {
    this.#typesPath = typesPath;
    this.#contract = contract;
  }

  /** Starts it; later calls wait for the first, unless that failed. */
  start(text: string): Promise<void> {
    return this.#ready ??= this.#start(text).catch((error: unknown) => {
      this.#ready = undefined;
      throw error;
    });
  }

  get isStarted(): boolean {
    return this.#ready !== undefined;
  }

  #open(): Worker {
    const worker = new Worker(
      new URL('./language-worker.ts', import.meta.url), { type: 'module' },
    );
    worker.addEventListener('message', ({ data }) => this.#take(data));
    worker.addEventListener('error', (event) => {
      this.#drop(workerFailure(event));
    });
    return worker;
  }

  /** Ends the worker. Whoever waits for it hears why, and the next question
   *  starts another. */
  #drop(error: Error): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#ready = undefined;
    for (const { reject } of this.#waiting.values()) reject(error);
    this.#waiting.clear();
  }

  async #start(text: string): Promise<void> {
    const { files } = await fetchJson<{
      files: Readonly<Record<string, string>>;
    }>(this.#typesPath);
    await this.#ask('init', {
      ...files, '/exercise/contract.ts': this.#contract,
    }, text);
  }

  #take({ id, result, error }: Answer): void {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (error === undefined) waiting?.resolve(result as never);
    else waiting?.reject(new Error(error));
  }

  #ask<M extends keyof LanguageMethods>(
    method: M, ...args: Parameters<LanguageMethods[M]>
  ): ReturnType<LanguageMethods[M]> {
    const id = this.#count += 1;
    const answer = new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
    });
    this.#worker ??= this.#open();
    this.#worker.postMessage({ id, method, args });
    return answer as ReturnType<LanguageMethods[M]>;
  }

  async check(text: string): Promise<readonly Problem[]> {
    await this.start(text);
    await this.#ask('set', text);
    return this.#ask('check');
  }

  /** What the learner's file is for a realm, with its types blanked. */
  program(ground: Ground, learner: LearnerFile): Promise<Made> {
    return this.#ask('program', ground, learner);
  }

  async complete(text: string, at: number): Promise<readonly Completion[]> {
    await this.start(text);
    await this.#ask('set', text);
    return this.#ask('complete', at);
  }

  async describe(
    text: string, at: number, name: string,
  ): Promise<Told | undefined> {
    await this.start(text);
    await this.#ask('set', text);
    return this.#ask('describe', at, name);
  }

  async hover(text: string, at: number): Promise<Hover | undefined> {
    await this.start(text);
    await this.#ask('set', text);
    return this.#ask('hover', at);
  }

  async callHelp(text: string, at: number): Promise<CallHelp | undefined> {
    await this.start(text);
    await this.#ask('set', text);
    return this.#ask('callHelp', at);
  }
}
