// Plays a story as one watches it: at a speed, by steps, back to a moment that
// is over, and on from there. What is over is read from the journal. Only who
// does something there has the cluster play once more up to that moment.
import type { Cluster, StoredState } from '../../engine/index.ts';
import type { SessionHost } from '../../grader/scenario/index.ts';
import type { FigureData } from '../widgets/figure/figure.ts';
import { CLOUD_MANAGER } from '../widgets/figure/names.ts';
import type { Followed, Wanted } from '../widgets/requests/request-log.ts';
import type { Shown } from './messages.ts';
import { Playing } from './playing.ts';
import { Sight } from './sight.ts';
import { TIME_MS_MAX } from './story.ts';
import type { Story } from './story.ts';

export interface ProjectorHost {
  readonly session: SessionHost;
  /** The learner's component, if there is one. */
  readonly yours?: string;
  /** Wall time in milliseconds. */
  now(): number;
  tell(shown: Shown): void;
  /** Lets a host hear what it is told while much is played. */
  breathe(): Promise<void>;
}

/** Components above the counter before anybody has done anything. */
const PEOPLE = [
  'deployment-controller', 'replicaset-controller', 'kube-scheduler',
  'node-lifecycle-controller',
];

const CLOUD_PEOPLE = [CLOUD_MANAGER, ...PEOPLE.slice(1)];

/** Wall time that one turn may take, so that a command never waits long. */
const TURN_MS = 12;
/** A tab that was asleep does not make up for it. */
const PASSED_MS_MAX = 100;
/** How much virtual time a command gets at once, so that its answer appears
 *  without playing. */
const AT_ONCE_MS = 100;
/** The longest quiet stretch that a step crosses. */
const STEP_MS_MAX = 600_000;
/** Wall time between two figures of a cluster that is under way, and how many
 *  times as long as one takes to make it is at least. */
const DRAWN_EVERY_MS = 100;
const DRAWN_REST = 9;
/** Virtual time between two looks at the wall clock. */
const SLICE_MS = 50;

export class Projector {
  readonly #host: ProjectorHost;
  #playing: Playing;
  #sight: Sight;
  /** The moment shown. */
  #at = 0;
  /** Virtual milliseconds in one of wall time; 0 while it stands. */
  #speed = 0;
  #lastTurn = 0;
  /** The fraction of a virtual millisecond left over from the last turn. */
  #rest = 0;
  /** Index of the command that is waited for: time stops when it has ended. */
  #awaited: number | undefined;
  #isStopped = false;
  #toldLines = 0;
  #toldChanges = -1;
  /** Wall time at which the next film may be made. */
  #nextAt = 0;

  private constructor(host: ProjectorHost, playing: Playing) {
    this.#host = host;
    this.#playing = playing;
    this.#sight = this.#sightOf(playing);
  }

  /** Shows the story at this moment, paused. */
  static async open(
    story: Story, at: number, host: ProjectorHost,
  ): Promise<Projector> {
    const playing = await Playing.begin(story, host.session);
    const projector = new Projector(host, playing);
    await projector.goTo(at);
    return projector;
  }

  get at(): number {
    return this.#at;
  }

  get isPlaying(): boolean {
    return this.#speed > 0;
  }

  get story(): Story {
    return this.#playing.story;
  }

  get cluster(): Cluster {
    return this.#playing.cluster;
  }

  /** Stored objects at the moment shown. */
  get state(): StoredState {
    return this.#sight.state;
  }

  /** Tells the way of a request that has ended by the moment shown. */
  follow(wanted: Wanted): Followed | undefined {
    return this.#sight.follow(wanted, this.#at);
  }

  // ---- time ----

  play(speed: number): void {
    if (this.#speed === 0) this.#lastTurn = this.#host.now();
    this.#speed = speed;
    this.#awaited = undefined;
    this.#show();
  }

  /** Stops time, and a jump to a later moment that is still being computed. */
  pause(): void {
    this.#isStopped = true;
    this.#speed = 0;
    this.#rest = 0;
    this.#show();
  }

  /** Advances virtual time by the wall time since the last turn. Returns false
   *  if time stands still. */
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

  /** To any moment: what is over is only looked at. */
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

  /** To the next moment at which something happens, or to the one before. */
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

  /** Does something at the moment shown. Throws a sentence, and has done
   *  nothing then. */
  async enter(text: string, input: string): Promise<void> {
    await this.#begin(this.#at);
    const playing = this.#playing;
    const index = playing.done.length;
    try {
      await playing.enter(text, input);
    } catch (error) {
      // The cluster may have gone back for it.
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

  /** Whether a deed is a kubectl that has still to end. */
  #isWaiting(index: number): boolean {
    return this.#playing.done[index]?.isWaiting === true;
  }

  /** Drops the commands that come after the moment shown. */
  async forgetLater(): Promise<void> {
    await this.#begin(this.#at);
    this.#playing.forgetLater();
    this.#toldChanges = -1;
    this.#show();
  }

  /** Has the cluster itself stand at this moment. */
  async #begin(at: number): Promise<void> {
    if (this.#playing.now === at) return;
    const { repeated } = this.#playing;
    this.#playing = await Playing.begin(repeated, this.#host.session);
    this.#sight = this.#sightOf(this.#playing);
    this.#toldLines = 0;
    this.#toldChanges = -1;
    await this.#playing.playTo(at);
  }

  // ---- inside ----

  async #advance(to: number, isLate: () => boolean): Promise<void> {
    const playing = this.#playing;
    if (this.#at < playing.now) {
      // A film of what is over, up to where the cluster stands.
      this.#at = Math.min(to, playing.now);
      return;
    }
    while (playing.now < to) {
      await playing.playTo(Math.min(playing.now + SLICE_MS, to));
      if (isLate()) break;
    }
    this.#at = playing.now;
  }

  #sightOf({ cluster }: Playing): Sight {
    const { yours } = this.#host;
    return new Sight(cluster, {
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
