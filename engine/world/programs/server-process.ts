// A simulated server program, which serves its ports until it is signaled to
// stop.
// Upstream: the servers in the images. The simulated server does only what the
// simulator's description of the image specifies.

import type { Process } from '../../kernel/process.ts';
import type { TaskSpec } from '../../node/container-runtime/shim.ts';
import type { Answer, Container } from './container.ts';
import type { ImageContent, Service } from './images.ts';
import { signalOf } from './task.ts';
import type { Task } from './task.ts';
import { answerWith } from './static-file-server.ts';

const PLAIN: Service = { ports: [], exitCode: 0 };
/** The signals that stop a server. nginx uses SIGQUIT, postgres SIGINT, and
 *  httpd SIGWINCH. */
const ENDS = ['SIGTERM', 'SIGQUIT', 'SIGINT', 'SIGWINCH'] as const;
/** The signals after which a server finishes its in-flight requests. */
const DRAINS: readonly string[] = ['SIGQUIT', 'SIGWINCH'];

/** Matches the mounts that the kubelet adds automatically. */
const KUBELETS_OWN = /^\/(var\/run\/secrets\/|etc\/(hosts|resolv\.conf)$)/;

export function* runService(
  container: Container,
  task: Task,
  image: ImageContent,
): Process<number> {
  const { service = PLAIN } = image;
  const { exitCode, ignores = [], startsInMs = 0, lameDuckMs } = service;
  // A `command` in the manifest replaces the image's entrypoint, and skips its
  // checks.
  const problem = container.spec.command.length > 0 ? undefined
    : service.problem?.(container.spec.env, container.clock.date());
  if (problem !== undefined) {
    container.print(`${problem}\n`, 'stderr');
    return 1;
  }
  const end = (): void => {
    if (lameDuckMs === undefined) task.end(exitCode);
    else container.clock.after(lameDuckMs, () => task.end(exitCode));
  };
  for (const signal of ENDS) {
    task.catches.set(signal,
      DRAINS.includes(signal) ? () => container.drain(end) : end);
  }
  for (const name of ignores) {
    const signal = signalOf(name);
    if (signal !== undefined) task.catches.set(signal, '');
  }
  planMemory(container, task, service);
  const { exits } = service;
  if (exits !== undefined) {
    container.clock.after(exits.afterMs, () => task.end(exits.code), {
      idle: true,
    });
  }
  if (startsInMs > 0) yield task.sleep(startsInMs, true);
  const taken = listen(container, image, service);
  if (taken !== undefined) {
    container.print(`${image.command[0]}: bind() to 0.0.0.0:${
      taken} failed (98: Address already in use)\n`, 'stderr');
    return 1;
  }
  greet(container, service);
  for (;;) yield task.pause();
}

/** Opens the server's ports. Returns the first port that is already in use, if
 *  any. */
function listen(
  container: Container,
  { files = {}, isUnknown }: ImageContent,
  { ports: own, home, serves, requestMs, servedBy, page }: Service,
): number | undefined {
  const body = page?.(container.spec) ?? 'ok\n';
  let answer: Answer = () => ({ status: 200, body });
  if (serves !== undefined) {
    answer = (path) => serves[path.split('?')[0]!]
      ?? { status: 404, body: '404 page not found\n' };
  } else if (home !== undefined) {
    container.home = home;
    answer = answerWith(container, home, files[`${home}/index.html`] ?? '');
  }
  container.cpu.requestMs = requestMs ?? container.cpu.requestMs;
  const { spec } = container;
  const isSure = own.length > 0 && (isUnknown === true || isAsItCame(spec));
  container.servedBy = servedBy;
  if (isSure) return own.find((port) => !container.bind(port, answer));
  const ports = [...own, ...spec.ports];
  for (const port of ports) container.ports.set(port, answer);
  if (ports.length === 0) container.anyPort = answer;
  if (isUnknown === true) container.toProbes = answer;
  return undefined;
}

/** Returns whether a known server can be assumed to listen on its default
 *  ports. Arguments or a mounted config file could change them, and so could an
 *  image from another repository. */
function isAsItCame({ image, command, args, mounts }: TaskSpec): boolean {
  return !image.includes('/') && command.length + args.length === 0
    && mounts.every(({ containerPath }) => KUBELETS_OWN.test(containerPath));
}

function greet(
  container: Container,
  { greeting = '', says = [] }: Service,
): void {
  if (greeting !== '') {
    container.print(`${container.clock.date()} ${greeting}\n`, 'stderr');
  }
  for (const line of says) container.print(`${line}\n`);
}

/** Schedules the server's memory allocations. The container is OOM-killed if an
 *  allocation exceeds its memory limit. */
function planMemory(
  container: Container,
  task: Task,
  { memory = [] }: Service,
): void {
  for (const { bytes, afterMs } of memory) {
    container.clock.after(afterMs, () => {
      if (task.isAlive) container.takeMemory(bytes);
    }, { idle: true });
  }
}
