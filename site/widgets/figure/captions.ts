// Generates the captions of the step-by-step cluster figure. Each simulation
// event gets a sentence of at most 16 words that starts with what changed, a
// second line that says why or what comes next, and short labels for the arrow
// and the acting component. Names are enclosed in asterisks.
import {
  columnsOf, conditionOf, doneBy, isTerminating, objectName,
} from '../../../engine/index.ts';
import type {
  ApiObject, EntryOf, JournalEntry, v1,
} from '../../../engine/index.ts';
import { capital } from '../../client/capitalize.ts';
import { belongingFact } from './ownership-captions.ts';
import { budgetTelling } from './disruption-budget-captions.ts';
import { cardOf, shortKey, SLICES } from './object-cards.ts';
import { cloudWriteTelling, providerTelling } from './cloud-captions.ts';
import { configMapTelling } from './config-map-captions.ts';
import type { Captions } from './figure-data.ts';
import {
  faultTelling, probeTelling, processTelling, runtimeTelling,
} from './machine-captions.ts';
import { called, machineOf, quoted } from './component-names.ts';
import {
  proxyHearing, routedTelling, rulesTelling,
} from './network-captions.ts';
import { raftTelling, replicaTelling } from './control-plane-captions.ts';
import { preemptionTelling } from './preemption-captions.ts';
import { requestTelling } from './api-request-captions.ts';
import { scalingTelling } from './autoscaler-captions.ts';
import { workloadTelling } from './workload-captions.ts';

const LEASES = 'leases.coordination.k8s.io';

/** Returns the values that differ between two versions of an object,
 *  considering only the fields that the figure displays for it. */
function newFacts(
  resource: string, before: ApiObject | undefined, after: ApiObject,
): readonly string[] {
  const old = before === undefined ? []
    : cardOf(resource, before).fields.map((field) => field.join(' '));
  return cardOf(resource, after).fields.slice(1)
    .filter((field) => !old.includes(field.join(' ')))
    .map(([label, value]) => (
      label === 'marked' ? `marked ${value}` : value));
}

type Stored = EntryOf<'stored'>;

/** What a caption needs to know besides the simulation event itself. */
export interface CaptionContext {
  readonly yours?: string;
  /** The components that are currently down. */
  readonly away: ReadonlySet<string>;
  /** For an injected fault, true if the affected node or component was already
   *  paused beforehand. */
  readonly wasFrozen?: boolean;
}

interface Write extends CaptionContext {
  readonly entry: Stored;
  /** The component that wrote the object, as named in a caption, such as 'the
   *  scheduler'. */
  readonly who: string;
  /** The object's short name, such as 'web'. */
  readonly name: string;
}

function podCreated({ entry, who, name, away }: Write): Captions {
  const isPlaced = (entry.after as v1.Pod).spec.nodeName !== undefined;
  const isTyped = entry.by === 'kubectl';
  return {
    travel: 'writes', sheet: `create ${name}`,
    says: isTyped
      ? `*${name}* is written down, and that is all.${
        isPlaced ? '' : ' No machine has it yet.'}`
      : `${capital(who)} asks for one more Pod: *${name}*.`,
    because: isPlaced
      ? 'It names its machine itself, so no scheduler looks at it.'
      : away.has('kube-scheduler')
        ? 'The scheduler would look for one, and does not work.'
        : 'The scheduler hears of it, because it watches for Pods without a '
          + 'node.',
    doing: isTyped ? 'hands in what you typed' : 'asks for a Pod',
  };
}

function podBound({ entry, who, name, away }: Write): Captions {
  const { nodeName = '' } = (entry.after as v1.Pod).spec;
  return {
    travel: 'writes', sheet: `${name} goes to ${nodeName}`,
    says: `${capital(who)} writes one word: *${nodeName}*. It sends nothing `
      + 'there.',
    because: away.has(`kubelet/${nodeName}`)
      ? `The kubelet of ${nodeName} would start it, and hears nothing.`
      : `The kubelet of ${nodeName} hears of it, because it watches for Pods `
        + 'of its own node.',
    doing: 'has chosen a node',
  };
}

function deleted({ entry, who, name }: Write): Captions {
  const { after, resource } = entry;
  if (after === undefined) {
    return {
      travel: 'writes', sheet: `${name} is gone`,
      says: `*${name}* is struck off: nothing is written about it any more.`,
      ...(resource === 'pods' && {
        because: 'What runs on the machine is another matter.',
      }),
      doing: `strikes off ${name}`,
    };
  }
  const { deletionGracePeriodSeconds: grace } = after.metadata as {
    readonly deletionGracePeriodSeconds?: number;
  };
  if (resource === 'pods' && grace === 0) {
    return {
      travel: 'writes', sheet: `${name} goes at once`,
      says: `*${name}* is deleted by force, and nobody waits for its machine.`,
      doing: `deletes ${name} by force`,
    };
  }
  return {
    travel: 'writes', sheet: `${name} has to end`,
    says: grace === undefined || resource !== 'pods'
      ? `*${name}* has to go, and is still there.`
      : `*${name}* has to end, and has ${grace} s for it.`,
    because: `${capital(who)} asks for it. Whoever looks after ${name} `
      + 'hears of it.',
    doing: `wants ${name} to end`,
  };
}

/** Returns the scheduler's message about why a Pod is unschedulable, if it
 *  is. */
function refusedText(pod: v1.Pod): string | undefined {
  const scheduled = conditionOf(pod, 'PodScheduled');
  return scheduled?.status === 'False' ? scheduled.message : undefined;
}

/** Returns caption text for a minor change in a Pod's status, such as getting
 *  an IP address, that the figure does not otherwise show. */
function smallFact(
  before: v1.Pod | undefined, { status }: v1.Pod,
): string | undefined {
  if (before?.status?.startTime === undefined && status?.startTime) {
    return 'it is at work on it';
  }
  if (before?.status?.podIP === undefined && status?.podIP) {
    return 'it has an address';
  }
  const became = (type: string, now: string): boolean => {
    const [was, is] = [before ?? {}, { status }].map((each) => (
      conditionOf(each as v1.Pod, type)?.status));
    return was !== now && is === now;
  };
  if (became('PodReadyToStartContainers', 'True')) {
    return 'its network is there';
  }
  if (became('DisruptionTarget', 'True')) return 'it has to leave its node';
  return became('Ready', 'False') && before !== undefined
    ? 'it is no longer ready' : undefined;
}

function podWritten({ entry, who, name }: Write): Captions {
  const pod = entry.after as v1.Pod;
  const facts = newFacts('pods', entry.before, pod);
  const refused = refusedText(pod);
  if (refused !== undefined && entry.by.startsWith('kube-scheduler')) {
    return {
      travel: 'writes', sheet: `no node for ${name}`,
      says: `No node takes *${name}*, and it has to wait.`,
      because: quoted(refused), doing: 'has found no node',
    };
  }
  const isItsOwn = machineOf(entry.by) !== undefined;
  const fact = facts.at(-1)
    ?? smallFact(entry.before as v1.Pod | undefined, pod)
    ?? belongingFact(entry.before as v1.Pod | undefined, pod)
    ?? (isItsOwn && isTerminating(pod) ? 'it knows that it has to end'
      : undefined);
  return {
    travel: 'writes', sheet: fact ?? `more about ${name}`,
    says: fact === undefined
      ? `${capital(who)} writes more about *${name}*.`
      : `${capital(who)} writes about *${name}*: ${fact}.`,
    ...(isItsOwn && {
      because: 'It writes down what it has seen. Nobody has asked it.',
    }),
    doing: isItsOwn ? 'writes down what it sees' : `writes about ${name}`,
  };
}

interface Marks {
  readonly says: string;
  readonly sheet: string;
  readonly because?: string;
}

/** Returns caption text for a write that cordons or uncordons a Node or changes
 *  its taints, in cases that the figure does not otherwise show. */
function marksChanged({ before, after }: Stored): Marks | undefined {
  const [old, fresh] = [before, after].map((node) => (
    (node as v1.Node | undefined)?.spec.taints ?? []));
  const [sentAway, sendsAway] = [old!, fresh!].map((taints) => (
    taints.some(({ effect }) => effect === 'NoExecute')));
  const [was, is] = [before, after].map((node) => (
    (node as v1.Node | undefined)?.spec.unschedulable === true));
  if (was !== is) {
    const says = is ? 'takes no new Pods' : 'takes new Pods again';
    return { says, sheet: says };
  }
  const isNew = old!.length > 0 && sendsAway === true && !sentAway;
  if (isNew) {
    return {
      says: 'gets a second mark, which sends its Pods away',
      sheet: 'Pods have to leave',
      because: 'Each Pod says how long it bears that.',
    };
  }
  return fresh!.length < old!.length
    ? {
      says: 'loses a mark', sheet: 'a mark less',
      because: 'The mark had kept Pods away.',
    } : undefined;
}

function nodeWritten({ entry, who, name }: Write): Captions {
  const facts = entry.after === undefined ? []
    : newFacts('nodes', entry.before, entry.after);
  const isOwn = machineOf(entry.by) === name;
  const fact = facts.join(', ');
  if (entry.before === undefined) {
    return {
      travel: 'writes', sheet: `I am ${name}`, doing: 'introduces its machine',
      says: `${capital(who)} introduces its machine: *${name}*.`,
    };
  }
  if (facts.includes('Unknown')) {
    return {
      travel: 'writes', sheet: `${name}: Unknown`, doing: `misses ${name}`,
      says: `${capital(who)} has heard nothing of *${name}* for too long.`,
      because: 'So it writes Unknown. It cannot tell a dead machine from a cut '
        + 'line.',
    };
  }
  const marks = marksChanged(entry);
  if (marks !== undefined) {
    return {
      travel: 'writes', sheet: `${name}: ${marks.sheet}`,
      says: `*${name}* ${marks.says}.`, doing: `marks ${name}`,
      ...(marks.because !== undefined && { because: marks.because }),
    };
  }
  return {
    travel: 'writes',
    sheet: fact === '' ? `how ${name} is` : `${name}: ${fact}`,
    says: fact !== '' ? `*${name}* is now ${fact}.`
      : isOwn ? `*${name}* says how it is. Nothing has changed.`
        : `${capital(who)} writes about *${name}*.`,
    because: isOwn ? 'Its own kubelet says so.' : `${capital(who)} says so.`,
    doing: isOwn ? 'writes how it is' : `writes about ${name}`,
  };
}

function otherWritten({ entry, who, name }: Write): Captions {
  const { resource, before, after, verb, subresource, key } = entry;
  if (resource === LEASES) {
    const node = key.split('/').at(-1) ?? key;
    return {
      travel: 'writes', sheet: 'I am here', doing: 'says that it is here',
      says: `*${node}* says that it is still here.`,
      because: 'It renews its Lease, a small object of its own.',
    };
  }
  if (after?.kind === 'Event') {
    const { actor, object, detail } = columnsOf(entry);
    return {
      travel: 'writes', sheet: 'a note for people', doing: 'leaves a note',
      says: `${capital(called(actor))} leaves a note about *${
        object.split('/').at(-1)}*.`,
      because: quoted(detail),
    };
  }
  const facts = after === undefined ? [] : newFacts(resource, before, after);
  const object = objectName(resource, key);
  if (resource === SLICES && facts.length > 0) {
    const [, service] = cardOf(resource, after!).fields[0]!;
    return {
      travel: 'writes', sheet: `${service}: ${facts[0]}`,
      doing: 'tells where requests go',
      says: `Requests for *${service}* now go to ${facts[0]}.`,
    };
  }
  const done = doneBy(verb, subresource, {
    wasThere: before !== undefined, isThere: after !== undefined,
  });
  if (subresource === 'status' && facts.length === 0) {
    return {
      travel: 'writes', sheet: 'has looked', doing: 'counts its Pods',
      says: `${capital(who)} has looked after *${object}*.`,
      because: 'It writes down up to which change it has looked.',
    };
  }
  return {
    travel: 'writes', sheet: facts[0] ?? `${done} ${name}`,
    says: facts[0] === undefined
      ? `${capital(who)} has ${done} *${object}*.`
      : `${capital(who)} writes about *${object}*: ${facts[0]}.`,
    doing: subresource === 'status' ? 'counts its Pods' : `has ${done} ${name}`,
  };
}

function storedTelling(entry: Stored, around: CaptionContext): Captions {
  const { resource, before, after, subresource, verb } = entry;
  const write: Write = {
    ...around, entry, who: called(entry.by, around.yours),
    name: shortKey(entry.key),
  };
  const making = preemptionTelling(entry, write.name)
    ?? cloudWriteTelling(entry);
  if (making !== undefined) return making;
  const isGoing = after === undefined || (verb === 'delete'
    && isTerminating(after) && !(before && isTerminating(before)));
  if (isGoing) return deleted(write);
  // The kubelet sends a second delete once the Pod's containers have stopped.
  if (verb === 'delete' && machineOf(entry.by) !== undefined) {
    const { who, name } = write;
    return {
      travel: 'writes', sheet: `${name} may go`, doing: 'lets it go',
      says: `${capital(who)} lets *${name}* go: nothing of it runs any more.`,
      because: 'Only now is what is written about it struck off.',
    };
  }
  if (resource === 'nodes') return nodeWritten(write);
  if (resource !== 'pods') {
    return workloadTelling(entry, write.who) ?? scalingTelling(entry)
      ?? budgetTelling(entry) ?? configMapTelling(entry, write.who)
      ?? otherWritten(write);
  }
  if (before === undefined) return podCreated(write);
  return subresource === 'binding' ? podBound(write) : podWritten(write);
}

function heard(entry: EntryOf<'saw'>, yours?: string): Captions {
  const { actor, resource, key, type, object } = entry;
  const who = capital(called(actor, yours));
  const isPod = resource === 'pods';
  const name = isPod || resource === 'nodes' ? shortKey(key)
    : objectName(resource, shortKey(key));
  const isFree = isPod && (object as v1.Pod).spec.nodeName === undefined;
  const isItsNode = isPod && machineOf(actor) !== undefined;
  const what = type === 'DELETED' ? `hears that ${name} is gone`
    : isTerminating(object) ? `hears that ${name} has to end`
      : isFree && actor.startsWith('kube-scheduler')
        ? 'hears of a Pod without a node'
        : isItsNode ? 'hears of a Pod for its node' : `hears of ${name}`;
  return {
    travel: 'hears', doing: what,
    says: `${who} ${what}${what.includes(name) ? '' : `: *${name}*`}.`,
    because: 'It has asked to be told of changes. Nobody has called it.',
  };
}

/** Returns the captions for any simulation event. */
export function tellingOf(
  entry: JournalEntry, around: CaptionContext,
): Captions {
  const { yours } = around;
  switch (entry.kind) {
    case 'stored': return storedTelling(entry, around);
    case 'saw': return proxyHearing(entry, yours) ?? heard(entry, yours);
    case 'cri': return runtimeTelling(entry);
    case 'process': return processTelling(entry);
    case 'probe': return probeTelling(entry);
    case 'fault': return faultTelling(entry, around.wasFrozen);
    case 'request': return requestTelling(entry, yours);
    case 'routed': return routedTelling(entry);
    case 'rules': return rulesTelling(entry, yours);
    case 'raft': return raftTelling(entry);
    case 'cloud': return providerTelling(entry);
    case 'says': return replicaTelling(entry) ?? {
      travel: 'alone', doing: 'notes something',
      says: `${capital(called(entry.actor, yours))} notes something.`,
      because: quoted(entry.text),
    };
  }
}
