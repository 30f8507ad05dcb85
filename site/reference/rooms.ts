// Which page of the reference tells of which names. A name's page follows
// from the file that declares it, so that nobody keeps a list of names.

export interface Room {
  /** The page is /reference/SLUG/. */
  readonly slug: string;
  readonly title: string;
  /** What a reader finds there, as one sentence. */
  readonly about: string;
  /** Whether it tells of objects, whose fields Kubernetes has named. */
  readonly isAboutObjects?: boolean;
  /** Files below engine/, each a file or a folder that ends in a slash. */
  readonly files: readonly string[];
  /** Names of the contract, which are not on its own page. */
  readonly names?: readonly string[];
}

/** It declares what all other files need, so its names are told apart. */
const CONTRACT = 'machinery/contract/component.ts';
/** It declares what a kind is. */
const RESOURCE = 'machinery/api/kind.ts';

export const ROOMS: readonly Room[] = [
  {
    slug: 'component',
    title: 'A component and its ctx',
    about: 'What your function is handed: everything that a component can '
      + 'reach.',
    files: [CONTRACT],
  },
  {
    slug: 'client',
    title: 'The client',
    about: 'Requests to the API server: read, watch, create, change, delete.',
    files: [RESOURCE, 'machinery/events/recorder.ts'],
    names: [
      'Client', 'ResourceClient', 'PodClient', 'CallOptions', 'ListOptions',
      'WatchOptions', 'PatchOptions', 'DeleteOptions', 'Patch', 'Watch',
      'ExecOptions', 'ExecOutcome', 'LogOptions', 'LogOutcome', 'HttpRequest',
      'HttpResponse',
    ],
  },
  {
    slug: 'informers',
    title: 'Informers and queues',
    about: 'A local copy that keeps itself up to date, and the queue of keys '
      + 'that are to be looked at.',
    files: [
      'machinery/cache/informer.ts', 'machinery/cache/cache.ts',
      'machinery/workqueue/workqueue.ts',
    ],
  },
  {
    slug: 'time',
    title: 'Time, waiting and chance',
    about: 'The clock of your component, its calls under way, and numbers '
      + 'that look random.',
    files: [
      'kernel/', 'machinery/api/time.ts', 'machinery/api/duration.ts',
    ],
    names: ['Clock', 'Timer', 'WaitOptions'],
  },
  {
    slug: 'errors',
    title: 'Errors',
    about: 'How a request fails, and how to tell one failure from another.',
    files: ['machinery/api/errors.ts'],
  },
  {
    slug: 'helpers',
    title: 'Selectors and helpers',
    about: 'Questions about objects that many components ask.',
    files: [
      'key', 'conditions', 'owners', 'pods', 'quantity', 'selectors',
      'tolerations', 'node-affinity', 'ln',
    ].map((name) => `machinery/api/${name}.ts`),
  },
  {
    slug: 'pod',
    title: 'The Pod',
    about: 'Every field of a Pod: what is asked for, and what became of it.',
    isAboutObjects: true,
    files: [
      'pod', 'pod-spec', 'pod-status', 'container', 'env', 'probe', 'volume',
      'affinity', 'security-context', 'persistent-volume-claim',
    ].map((name) => `machinery/api/${name}.ts`),
  },
  {
    slug: 'objects',
    title: 'All other objects',
    about: 'Node, Lease, Event and the rest, and what every object has.',
    isAboutObjects: true,
    files: ['machinery/api/'],
  },
];

/** The room of a name: by the name itself, else by its file. Beside the type
 *  Pod stands `pods`, which a client is asked for. */
export function roomOf(file: string, name: string): Room {
  const byFile = ROOMS.find(({ files }) => files.includes(file))
    ?? ROOMS.find(({ files }) => files.some((folder) => (
      folder.endsWith('/') && file.startsWith(folder)
    )));
  const isType = /^[A-Z]/.test(name);
  const room = file === CONTRACT
    ? ROOMS.find(({ names }) => names?.includes(name)) ?? byFile
    : byFile?.isAboutObjects && !isType ? roomOf(RESOURCE, name) : byFile;
  if (room === undefined) {
    throw new Error(`engine/${file}: no page of the reference tells of its `
      + `${name}; add the file to site/reference/rooms.ts`);
  }
  return room;
}

/** What a learner holds of a type, and so writes before a member's name. */
export const HELD_AS: Readonly<Record<string, string>> = {
  ComponentContext: 'ctx',
  Client: 'ctx.client',
  ResourceClient: 'ctx.client.pods',
  PodClient: 'ctx.client.pods',
  EventRecorder: 'ctx.client.events',
  Clock: 'ctx.clock',
  Random: 'ctx.random',
  Informer: 'informer',
  Lister: 'informer',
  Index: 'index',
  Workqueue: 'queue',
  Watch: 'watch',
  Timer: 'timer',
  Call: 'call',
  ApiError: 'error',
};

/** The second half of component.ts: what only components that serve are
 *  given. No exercise's context has it. */
export const NOT_GIVEN: readonly string[] = [
  'Address', 'Message', 'Network', 'Serve', 'StreamOptions', 'Stream', 'Peer',
  'ServerStream', 'ServerContext', 'Awaiting', 'Recording',
];
