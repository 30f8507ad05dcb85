// Playback controls for the cluster page: play, pause, step and seek. Past
// states are read from the journal (the simulation's event log). The simulation
// is rerun only when the user goes back in time and then enters a command.
import type { Cluster, StoredState } from '../../engine/index.ts';
import type { SessionHost } from '../../grader/scenario/index.ts';
import type { FigureData } from '../widgets/figure/figure-data.ts';
import { CLOUD_MANAGER } from '../widgets/figure/component-names.ts';
import type { TracedRequest, RequestQuery }
  from '../widgets/request-tracing/request-log.ts';
import type { PageUpdate } from './worker-messages.ts';
import { ScriptRunner } from './script-runner.ts';
import { JournalView } from './state-at-time.ts';
import { TIME_MS_MAX } from './session-script.ts';
import type { Script } from './session-script.ts';

export interface PlaybackHost {
  readonly session: SessionHost;
  /** The name of the component that runs the learner's code, if any. */
  readonly yours?: string;
  /** Wall time in milliseconds. */
  now(): number;
  tell(shown: PageUpdate): void;
  /** Yields to the event loop during a long run, so that incoming messages such
   *  as a pause are handled. */
  breathe(): Promise<void>;
}

/** The components that the diagram shows even before they have done
 *  anything. */
const PEOPLE = [
  'deployment-controller', 'replicaset-controller', 'kube-scheduler',
  'node-lifecycle-controller',
];

const CLOUD_PEOPLE = [CLOUD_MANAGER, ...PEOPLE.slice(1)];

/** Playback advances the simulation in repeated calls of turn(). This is how
 *  much real time one call may take, so that user commands stay responsive. */
const TURN_MS = 12;
/** Playback advances simulated time in proportion to the real time that has
 *  passed. This caps the real time counted per update, so that a suspended tab
 *  does not try to catch up. */
const PASSED_MS_MAX = 100;
/** How far the simulation advances right after a command is entered, so that
 *  the output appears even while playback is paused. */
const AT_ONCE_MS = 100;
/** The most simulated time that the step button skips while looking for the
 *  next event. */
const STEP_MS_MAX = 600_000;
/** These limit how often the diagram is recomputed during playback. The pause
 *  between updates is at least DRAWN_EVERY_MS of real time, and at least
 *  DRAWN_REST times as long as the last update took. */
const DRAWN_EVERY_MS = 100;
const DRAWN_REST = 9;
/** How much simulated time to run at once before checking whether this playback
 *  update has used up its real time. */
const SLICE_MS = 50;

export class Playback {
  readonly #host: PlaybackHost;
  #playing: ScriptRunner;
  #sight: JournalView;
  /** The displayed time in simulated milliseconds. */
  #at = 0;
  /** Simulated milliseconds per wall millisecond, or 0 while paused. */
  #speed = 0;
  #lastTurn = 0;
  /** Playback advances in whole simulated milliseconds. This is the fraction
   *  left over, which is carried into the next update. */
  #rest = 0;
  /** The index of the running command that playback is waiting for. Playback
   *  pauses when that command finishes. */
  #awaited: number | undefined;
  #isStopped = false;
  #toldLines = 0;
  #toldChanges = -1;
  /** The earliest wall time at which to compute the next diagram. */
  #nextAt = 0;

  private constructor(host: PlaybackHost, playing: ScriptRunner) {
    this.#host = host;
    this.#playing = playing;
    this.#sight = this.#sightOf(playing);
  }

  /** Opens a session script, paused at the time `at`. */
  static async open(
    story: Script, at: number, host: PlaybackHost,
  ): Promise<Playback> {
    const playing = await ScriptRunner.begin(story, host.session);
    const projector = new Playback(host, playing);
    await projector.goTo(at);
    return projector;
  }

  get at(): number {
    return this.#at;
  }

  get isPlaying(): boolean {
    return this.#speed > 0;
  }

  get story(): Script {
    return this.#playing.story;
  }

  get cluster(): Cluster {
    return this.#playing.cluster;
  }

  /** The API objects at the displayed time. */
  get state(): StoredState {
    return this.#sight.state;
  }

  /** Traces the route of a request that had finished by the displayed time. */
  follow(wanted: RequestQuery): TracedRequest | undefined {
    return this.#sight.follow(wanted, this.#at);
  }

  // ---- time ----

  play(speed: number): void {
    if (this.#speed === 0) this.#lastTurn = this.#host.now();
    this.#speed = speed;
    this.#awaited = undefined;
    this.#show();
  }

  /** Pauses playback and cancels any forward seek in progress. */
  pause(): void {
    this.#isStopped = true;
    this.#speed = 0;
    this.#rest = 0;
    this.#show();
  }

  /** Advances simulated time in proportion to the wall time since the last
   *  call. Returns false if playback is paused. */
  async turn(): Promise<boolean> {
    if (this.#speed === 0) return false;
    const begun = this.#host.now();
    const passed = Math.min(begun - this.#lastTurn, PASSED_MS_MAX);
    this.#lastTurn = begun;
    const wanted = this.#at + this.#rest + passed * this.#speed;
    const to = Math.min(Math.floor(wanted), TIME_MS_MAX);
    this.#rest = wanted - to;
    await this.#advance(to, () => this.#host.now() - begun > TURN_MS);
    const isOver = this.#at >= TIME_MS_MAX
      || (this.#awaited !== undefined && !this.#isWaiting(this.#awaited));
    if (isOver) this.pause();
    else this.#show(true);
    return !isOver;
  }

  /** Moves the displayed time to `to`, in simulated milliseconds, running the
   *  simulation further if needed. Going back in time does not rerun it. */
  async goTo(to: number): Promise<void> {
    const at = Math.max(0, Math.min(Math.round(to), TIME_MS_MAX));
    this.#rest = 0;
    if (at <= this.#playing.now) this.#at = at;
    this.#isStopped = false;
    while (this.#at < at && !this.#isStopped) {
      if (this.#at < this.#playing.now) this.#at = this.#playing.now;
      const begun = this.#host.now();
      await this.#advance(at, () => this.#host.now() - begun > TURN_MS);
      if (this.#at === at) break;
      this.#show(true);
      await this.#host.breathe();
    }
    this.#show();
  }

  /** Pauses playback and moves the displayed time to the next (1) or previous
   *  (-1) line of the event log. */
  async step(by: 1 | -1): Promise<void> {
    this.pause();
    const sight = this.#sight;
    const known = by > 0
      ? sight.momentAfter(this.#at) : sight.momentBefore(this.#at);
    await (known === undefined ? this.#toNews() : this.goTo(known));
  }

  async #toNews(): Promise<void> {
    const playing = this.#playing;
    await this.goTo(playing.now);
    const limit = playing.now + STEP_MS_MAX;
    while (playing.now < limit) {
      const from = playing.now;
      await playing.playTo(Math.min(playing.nextAt, limit));
      this.#sight.hear();
      if (this.#sight.momentAfter(from) !== undefined) break;
    }
    await this.goTo(playing.now);
  }

  // ---- commands ----

  /** Runs a command at the displayed time. If the command is invalid, throws
   *  without running it. */
  async enter(text: string, input: string): Promise<void> {
    await this.#begin(this.#at);
    const playing = this.#playing;
    const index = playing.done.length;
    try {
      await playing.enter(text, input);
    } catch (error) {
      // The command was rejected, but update the display anyway, because the
      // simulation may have been rewound to run it.
      this.#show();
      throw error;
    }
    const until = playing.now + AT_ONCE_MS;
    while (this.#isWaiting(index) && playing.now < until) {
      await playing.playTo(playing.now + 1);
    }
    this.#at = playing.now;
    if (this.#isWaiting(index) && this.#speed === 0) {
      this.play(1);
      this.#awaited = index;
    } else this.#show();
  }

  /** Returns true if the command at `index` is a kubectl command that is still
   *  running. */
  #isWaiting(index: number): boolean {
    return this.#playing.done[index]?.isWaiting === true;
  }

  /** Drops the session's commands that come after the displayed time. There are
   *  such commands once the user has gone back in time. */
  async forgetLater(): Promise<void> {
    await this.#begin(this.#at);
    this.#playing.forgetLater();
    this.#toldChanges = -1;
    this.#show();
  }

  /** Rewinds the simulation to `at` by replaying the script from the start. */
  async #begin(at: number): Promise<void> {
    if (this.#playing.now === at) return;
    const { repeated } = this.#playing;
    this.#playing = await ScriptRunner.begin(repeated, this.#host.session);
    this.#sight = this.#sightOf(this.#playing);
    this.#toldLines = 0;
    this.#toldChanges = -1;
    await this.#playing.playTo(at);
  }

  // ---- inside ----

  async #advance(to: number, isLate: () => boolean): Promise<void> {
    const playing = this.#playing;
    if (this.#at < playing.now) {
      // This time span has already been simulated, so only move the displayed
      // time.
      this.#at = Math.min(to, playing.now);
      return;
    }
    while (playing.now < to) {
      await playing.playTo(Math.min(playing.now + SLICE_MS, to));
      if (isLate()) break;
    }
    this.#at = playing.now;
  }

  #sightOf({ cluster }: ScriptRunner): JournalView {
    const { yours } = this.#host;
    return new JournalView(cluster, {
      people: cluster.provider === undefined ? PEOPLE : CLOUD_PEOPLE,
      ...(yours === undefined ? {} : { yours }),
    });
  }

  #figure(): FigureData {
    const begun = this.#host.now();
    const figure = this.#sight.figure();
    const end = this.#host.now();
    this.#nextAt = end + Math.max(DRAWN_EVERY_MS, DRAWN_REST * (end - begun));
    return figure;
  }

  #show(isUnderWay = false): void {
    const sight = this.#sight;
    const playing = this.#playing;
    const isNew = this.#toldLines === 0 && this.#toldChanges === -1;
    const hasChanged = sight.goTo(this.#at);
    sight.hear();
    const after = this.#toldLines;
    const lines = sight.told.slice(after);
    this.#toldLines = sight.told.length;
    const isDone = this.#toldChanges !== playing.changes;
    this.#toldChanges = playing.changes;
    const isDrawn = sight.hasNews
      && (!isUnderWay || this.#host.now() >= this.#nextAt);
    this.#host.tell({
      at: this.#at, end: playing.now, isPlaying: this.isPlaying,
      ...(hasChanged || isNew ? { census: sight.census() } : {}),
      ...(isDrawn ? { figure: this.#figure() } : {}),
      ...(lines.length > 0 || isNew ? { told: { after, lines } } : {}),
      ...(isDone ? { deeds: playing.deeds } : {}),
    });
  }
}
