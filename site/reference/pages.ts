// Defines the pages of the API reference. Each API name is assigned to a page
// according to its source file, so there is no list of names to maintain.

export interface ReferencePage {
  /** The page is /reference/SLUG/. */
  readonly slug: string;
  readonly title: string;
  /** A one-sentence description of the page. */
  readonly about: string;
  /** Set if the page describes Kubernetes objects, whose fields have upstream
   *  names. */
  readonly isAboutObjects?: boolean;
  /** The files that the page covers, relative to engine/. Folders end in a
   *  slash. */
  readonly files: readonly string[];
  /** The names from machinery/contract/component.ts that belong on this page.
   *  That file's declarations are spread over several pages. */
  readonly names?: readonly string[];
}

/** The path of a file whose types belong on several different pages, so its
 *  names are assigned to pages individually. */
const CONTRACT = 'machinery/contract/component.ts';
/** The file that defines the type of resource constants such as `pods`. Those
 *  constants go on the same page as this file. */
const RESOURCE = 'machinery/api/kind.ts';

export const ROOMS: readonly ReferencePage[] = [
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

/** Returns the reference page for a declaration, chosen by its name or else by
 *  its file. Resource constants such as `pods` go on the page about the API
 *  client, not on the page about their kind. */
export function roomOf(file: string, name: string): ReferencePage {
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
      + `${name}; add the file to site/reference/pages.ts`);
  }
  return room;
}

/** Maps a type to the expression through which learners access its members,
 *  such as 'ctx.clock' for Clock. */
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

/** Types in component.ts that only server components use. No exercise makes
 *  these types available, so the reference omits them. */
export const NOT_GIVEN: readonly string[] = [
  'Address', 'Message', 'Network', 'Serve', 'StreamOptions', 'Stream', 'Peer',
  'ServerStream', 'ServerContext', 'Awaiting', 'Recording',
];
