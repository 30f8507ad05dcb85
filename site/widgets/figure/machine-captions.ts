// Captions for events on a machine: container runtime calls, processes, probes
// and faults.
import type { EntryOf } from '../../../engine/index.ts';
import { capital } from '../../client/capitalize.ts';
import { shortKey } from './object-cards.ts';
import type { Captions } from './figure-data.ts';
import { called, machineOf, PROVIDER, quoted, RESIDENTS }
  from './component-names.ts';

type Call = readonly [says: string, doing: string];

const CALLS: Readonly<Record<string, Call>> = {
  runPodSandbox: ['*POD* has a network of its own, with an address.',
    'gives it a network'],
  pullImage: ['The image of *CONTAINER* is there.', 'has fetched an image'],
  createContainer: ['*CONTAINER* is made, and does not run yet.',
    'makes a container'],
  startContainer: ['The kubelet knows now that *CONTAINER* runs.',
    'has started it'],
  stopContainer: ['*CONTAINER* has ended, and the kubelet knows it.',
    'has ended it'],
  stopPodSandbox: ['The network of *POD* is taken away.', 'takes its network'],
  removePodSandbox: ['Nothing of *POD* is left on the machine.',
    'has cleaned up'],
  removeContainer: ['What was left of *CONTAINER* is thrown away.',
    'cleans up'],
};

export function runtimeTelling(
  { op, pod, container, result, detail }: EntryOf<'cri'>,
): Captions {
  const [says = `The runtime has done ${op}.`, doing = op] = CALLS[op] ?? [];
  const named = (text: string): string => text
    .replace('POD', shortKey(pod)).replace('CONTAINER', container ?? '');
  if (result === 'error') {
    return {
      travel: 'alone', doing: 'has failed',
      says: op === 'pullImage'
        ? `The image of *${container}* does not come.`
        : `The runtime could not do it: ${op}.`,
      ...(detail !== undefined && { because: quoted(detail) }),
    };
  }
  return {
    travel: 'alone', says: named(says), doing,
    because: 'The kubelet has asked the container runtime of its machine.',
  };
}

/** Exit code of a program that got SIGKILL. */
const KILLED = 137;

const SIGNALS: Readonly<Record<string, string>> = {
  SIGKILL: 'is ended by force', SIGTERM: 'is asked to end',
};

export function processTelling(entry: EntryOf<'process'>): Captions {
  const { container, what, exitCode = 0, signal = '', actor } = entry;
  const machine = machineOf(actor) ?? '';
  if (what === 'started') {
    return {
      travel: 'alone', says: `*${container}* runs.`, doing: 'starts it',
      because: `Its process lives on ${machine}, whatever is written about it.`,
    };
  }
  if (what === 'signalled') {
    return {
      travel: 'alone', doing: 'ends it',
      says: `*${container}* ${SIGNALS[signal] ?? 'is asked to end'}.`,
      because: `The signal is ${signal}.`,
    };
  }
  if (exitCode === KILLED) {
    return {
      travel: 'alone', doing: 'sees it later', says: `*${container}* is dead.`,
      because: 'Its program had no time to end by itself.',
    };
  }
  return {
    travel: 'alone', doing: 'sees it later',
    says: exitCode === 0 ? `*${container}* has ended well.`
      : `*${container}* has ended with an error.`,
    because: `Its exit code is ${exitCode}. The kubelet will notice.`,
  };
}

const QUESTIONS: Readonly<Record<string, string>> = {
  startup: 'has started', liveness: 'is well', readiness: 'is ready',
};

export function probeTelling(entry: EntryOf<'probe'>): Captions {
  const { container, probe, result, output } = entry;
  const isYes = result === 'success';
  return {
    travel: 'alone', doing: 'asks a container',
    says: `The kubelet asks whether *${container}* ${QUESTIONS[probe]}: ${
      isYes ? 'yes' : 'no'}.`,
    ...(!isYes && output !== '' && { because: quoted(output) }),
  };
}

type Fault = readonly [says: string, because?: string];

function cloudFault(what: string, target: string): Fault | undefined {
  if (what === 'sell') {
    return [`*${target}* is sold: the provider takes the machine away.`,
      'The provider knows it, and tells nobody.'];
  }
  if (what === 'shut-down') {
    return [`*${target}* is stopped at the provider.`,
      'The provider tells nobody. Some keep such a machine, others sell it.'];
  }
  if (target !== PROVIDER) return undefined;
  return what === 'start' || what === 'replace'
    ? ['The provider answers again.', 'Who has asked in vain will ask anew.']
    : ['The provider answers no more.',
      'Its machines and load balancers work on.'];
}

export function faultTelling(
  { what, target }: EntryOf<'fault'>, wasFrozen = false,
): Captions {
  const machine = machineOf(target);
  const isEvery = RESIDENTS.includes(target);
  const who = isEvery ? `every ${target}` : called(target);
  const stays = target.startsWith('kube-proxy')
    ? 'Its rules stay in the kernel and work on. They only grow old.'
    : 'What is written stays written.';
  const isMachine = !target.includes('kube') && /^[\w-]+$/.test(target)
    && !isEvery && !/etcd|controller|scheduler/.test(target);
  const faults: Readonly<Record<string, Fault>> = {
    crash: isMachine
      ? [`*${target}* loses its power.`, 'Nobody else knows it yet.']
      : [`${capital(who)} crashes.`,
        machine === undefined ? stays : 'Its containers run on.'],
    exit: [`${capital(who)} exits.`, 'Without its Lease it must not work.'],
    'slow-disk': [`The disk of *${target}* is slow from now on.`,
      'A write waits for a majority, and not for the slowest.'],
    'mend-disk': [`The disk of *${target}* is quick again.`],
    stop: [isMachine
      ? `*${target}* is switched off.` : `${capital(who)} stops.`],
    pause: [`${capital(isMachine ? target : who)} stands still.`],
    start: wasFrozen
      ? [`${capital(isMachine ? target : who)} goes on where it stood.`]
      : [isMachine ? `*${target}* has power again.`
        : `${capital(who)} starts again.`],
    replace: [`${capital(who)} is replaced.`],
    partition: ['The line is cut. Nothing arrives on either side.',
      'What runs there runs on.'],
    heal: ['The line is whole again.'],
    'cut-watch': [`${capital(who)} loses its watches.`,
      'It begins them anew, each at the last version that it has seen.'],
    'expire-watches': ['The API server forgets its recent changes.',
      'No watch can go on from an older version: it takes a new list.'],
    join: [`A new machine is switched on: *${target}*.`,
      'Its kubelet will say so itself.'],
    'remove-plugin': [`*${target}* loses its network plugin.`,
      'Its Pods keep their addresses.'],
    'slow-plugin': [`The network plugin of *${target}* is slow from now on.`],
    'misconfigure-plugin': [`The network plugin of *${target}* goes wrong.`,
      'New Pods there get addresses that no other machine knows.'],
    'restore-plugin': [`The network plugin of *${target}* works again.`],
    skew: [`The clock of *${target}* is wrong from now on.`],
  };
  const [says, because] = cloudFault(what, target) ?? faults[what]
    ?? [`${capital(what)}: *${target}*.`];
  return {
    travel: 'fault', says, doing: '', ...(because !== undefined && { because }),
  };
}
