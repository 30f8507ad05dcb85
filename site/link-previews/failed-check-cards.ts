// Link preview cards for sharing a failed grader check, keyed by exercise and
// check. A check has only one card, so the text must hold for every way in
// which the check can fail. Checks that are not listed use their exercise's
// card.
import { AVAILABILITY_FAILURES } from './availability-check-cards.ts';
import { dark, idle, lit, open, opening, pod, shut } from './scene-builders.ts';
import type { Scene } from './draw-scene.ts';

export interface Failure {
  /** The link preview card's title, which describes the failed check from the
   *  learner's point of view. */
  readonly says: string;
  readonly scene: Scene;
}

export const FAILURES: Readonly<
  Record<string, Readonly<Record<string, Failure>>>
> = {
  'first-loop': {
    'creates-when-missing': {
      says: 'The shop has no Pod, and my controller looks on',
      scene: { machines: [idle(shut('A'), 7)], yours: 'silent' },
    },
    'heals-missed-delete': {
      says: 'My controller missed something, and never made up for it',
      scene: { machines: [idle(shut('A'), 7)], yours: 'lost' },
    },
    'quiet-when-right': {
      says: 'All is well, and my controller cannot leave it alone',
      scene: { machines: [lit(open('A'), 5)], yours: 'writes', aboard: 6 },
    },
  },
  'mvcc-store': {
    'compare-decides': {
      says: 'A transaction had a condition, and my store got it wrong',
      scene: { machines: [idle(opening('AB'), 6)], yours: 'writes' },
    },
    'history-readable': {
      says: 'Asked about the past, my store makes something up',
      scene: {
        machines: [lit(open('A'), 3), idle(shut('B'), 4)], yours: 'lost',
      },
    },
    'edges-refused': {
      says: 'My store does not know where its memory ends',
      scene: { machines: [idle(shut('A'), 7)], yours: 'lost' },
    },
  },
  'informer': {
    'cache-equals-store': {
      says: 'The server says one thing, and my cache another',
      scene: { machines: [idle(shut('A'), 7)], yours: 'lost' },
    },
    'reports-once': {
      says: 'My informer misinforms its controller',
      scene: {
        machines: [lit(open('A'), 7), idle(shut('B'), 4)], yours: 'silent',
      },
    },
    'relists-when-expired': {
      says: 'Only a new list would help, and my informer asks for none',
      scene: { machines: [idle(shut('A'), 7)], yours: 'lost' },
    },
  },
  'safe-update': {
    'no-passenger-lost': {
      says: 'A passenger went aboard, and my turnstile lost count',
      scene: { machines: [lit(open('AB'), 6)], yours: 'lost', aboard: 7 },
    },
    'keeps-other-keys': {
      says: 'My turnstile counted, and changed more than the count',
      scene: { machines: [lit(open('A'), 4)], yours: 'writes', aboard: 5 },
    },
    'gives-up-kindly': {
      says: 'My turnstile does not know when to wait, and when to stop',
      scene: { machines: [idle(open('AB'), 7)], yours: 'writes', aboard: 2 },
    },
  },
  'workqueue': {
    'no-wish-lost': {
      says: 'There was work to do, and my queue gave it to nobody',
      scene: { machines: [idle(shut('AB'), 7)], yours: 'silent' },
    },
    'one-hand-per-key': {
      says: 'My queue gave the same work to two workers at once',
      scene: { machines: [lit(opening('AB'), 2)], yours: 'writes' },
    },
    'failures-slow-down': {
      says: 'Something failed, and my queue got its next try wrong',
      scene: { machines: [idle(shut('A'), 6)], yours: 'lost' },
    },
  },
  'scheduler-filter': {
    'no-overcommit': {
      says: 'My scheduler sent a Pod to a node without room for it',
      scene: {
        machines: [{ says: 'free' }, lit([...open('ABC'), ...shut('D')], 4)],
        yours: 'writes',
      },
    },
    'keeps-off-taints': {
      says: 'My scheduler sent a Pod to a node that wanted none',
      scene: {
        machines: [
          lit(open('AB'), 5), { ...lit(opening('C')), says: 'closed' },
        ],
        yours: 'writes',
      },
    },
    'binds-when-possible': {
      says: 'There was room for my Pod, and my scheduler let it wait',
      scene: {
        machines: [
          lit(open('A'), 3), { says: 'free' },
          { ...idle(shut('B'), 4), isOutside: true },
        ],
        yours: 'silent',
      },
    },
  },
  'scheduler-score': {
    'worked-example': {
      says: 'My scheduler does not know which node has the most room',
      scene: {
        machines: [lit([...open('AB'), ...opening('C')], 4), { says: 'free' }],
        yours: 'writes',
      },
    },
    'spreads-replicas': {
      says: 'My scheduler puts all replicas where one cut takes them all',
      scene: { machines: [dark('ABC', 7), { says: 'free' }], yours: 'writes' },
    },
    'soft-not-hard': {
      says: 'My scheduler takes no hint, neither from Pods nor from nodes',
      scene: {
        machines: [lit(open('A'), 5), lit(opening('B'), 2)], yours: 'writes',
      },
    },
  },
  'scheduler-queue': {
    'no-overcommit-in-flight': {
      says: 'My scheduler gave the same berth away twice',
      scene: {
        machines: [lit([...opening('AB'), ...shut('C')], 4), { says: 'free' }],
        yours: 'writes',
      },
    },
    'urgent-first': {
      says: 'My scheduler let the urgent Pod wait behind the others',
      scene: {
        machines: [
          lit(open('AB'), 5), { ...idle(shut('C'), 3), isOutside: true },
        ],
        yours: 'writes',
      },
    },
    'wakes-on-event': {
      says: 'There was a new machine, and my scheduler slept on',
      scene: {
        machines: [lit(open('A'), 4), { says: 'free' },
          { ...idle(shut('B'), 5), isOutside: true }],
        yours: 'writes',
      },
    },
  },
  'scheduler-preempt': {
    'boards-after-them': {
      says: 'An important Pod came, and my scheduler made no room for it',
      scene: {
        machines: [
          lit(open('AB'), 3), { ...idle(shut('C'), 6), isOutside: true },
        ],
        yours: 'silent',
      },
    },
    'none-too-many': {
      says: 'My scheduler sent Pods away who could have stayed',
      scene: {
        machines: [lit(opening('C'), 2), {
          ...idle(shut('AB'), 5), isOutside: true,
        }],
        yours: 'writes',
      },
    },
    'least-harm': {
      says: 'My scheduler sent more important Pods away than it had to',
      scene: {
        machines: [lit(open('A'), 2), lit(opening('C')), {
          ...idle(shut('B'), 6), isOutside: true,
        }],
        yours: 'writes',
      },
    },
  },
  'kubelet-start': {
    'inits-in-order': {
      says: 'My kubelet starts the containers of a Pod in the wrong order',
      scene: {
        machines: [lit(pod('init runs', 'init todo', 'app failed'))],
        yours: 'writes',
      },
    },
    'reports-the-truth': {
      says: 'My kubelet reports about its Pod what is not so',
      scene: {
        machines: [lit(pod('init ended', 'app runs', 'app image'))],
        yours: 'writes',
      },
    },
    'resumes': {
      says: 'My kubelet was killed, came back, and had lost its place',
      scene: {
        machines: [lit(pod('init ended', 'app ready', 'app todo'))],
        yours: 'lost',
      },
    },
  },
  'kubelet-restart': {
    'honours-policy': {
      says: 'My kubelet has its own idea of who is to run again',
      scene: {
        machines: [lit(pod('app ended')), lit(pod('app failed'))],
        yours: 'writes',
      },
    },
    'waits-double': {
      says: 'It crashes again and again, and my kubelet waits the wrong time',
      scene: { machines: [idle(pod('app waits'), 6)], yours: 'silent' },
    },
    'phase-tells': {
      says: 'My kubelet cannot say how its Pod is doing',
      scene: {
        machines: [lit(pod('app ended', 'app failed', 'app waits'))],
        yours: 'writes',
      },
    },
  },
  'kubelet-probe': {
    'startup-holds-back': {
      says: 'My kubelet asks a container that is still waking up',
      scene: { machines: [idle(opening('A'), 6)], yours: 'writes' },
    },
    'ready-follows': {
      says: 'Ready or not? My kubelet does not tell them apart',
      scene: {
        machines: [lit(open('A'), 4), idle(opening('B'), 4)], yours: 'lost',
      },
    },
    'restarts-the-dead': {
      says: 'My kubelet does not know when to give a container up',
      scene: { machines: [idle(pod('app failed'), 6)], yours: 'silent' },
    },
  },
  'kubelet-stop': {
    'keeps-the-deadline': {
      says: 'A Pod had time to say goodbye, and my kubelet misread the clock',
      scene: {
        machines: [lit(pod('app ending', 'app ending'))], yours: 'writes',
      },
    },
    'sidecars-last': {
      says: 'My kubelet ends containers in the wrong order',
      scene: {
        machines: [lit(pod('app ending', 'sidecar ended', 'sidecar ending'))],
        yours: 'writes',
      },
    },
    'last-words-first': {
      says: 'The Pod is gone, and my kubelet never wrote down how it ended',
      scene: { machines: [lit(pod('app ended', 'app failed'))], yours: 'lost' },
    },
  },
  'node-heartbeat': {
    'unknown-after-silence': {
      says: 'A machine went silent, and my controller did not notice in time',
      scene: { machines: [lit(open('A'), 4), dark('B', 6)], yours: 'silent' },
    },
    'never-early': {
      says: 'My controller gave up on a machine too soon',
      scene: {
        machines: [lit(open('A'), 4), lit(open('B'), 4)], yours: 'writes',
      },
    },
    'quiet-when-healthy': {
      says: 'Nothing has changed, and my controller keeps writing',
      scene: {
        machines: [lit(open('A'), 4), lit(open('B'), 4)], yours: 'writes',
      },
    },
  },
  'node-taint': {
    'noschedule-at-once': {
      says: 'A machine is in trouble, and my controller gives no good warning',
      scene: { machines: [lit(open('A'), 4), dark('B', 6)], yours: 'silent' },
    },
    'holds-back': {
      says: 'Most machines are silent, and my controller gives up too fast',
      scene: {
        machines: [lit(open('A'), 4), dark('B', 4), dark('C', 4)],
        yours: 'writes',
      },
    },
    'all-dark-no-taint': {
      says: 'Every machine is silent, and my controller blames the machines',
      scene: { machines: [dark('A', 5), dark('B', 5)], yours: 'writes' },
    },
  },
  'node-evict': {
    'forever-stays': {
      says: 'This Pod was to stay for ever, and my controller deleted it',
      scene: { machines: [lit(open('A'), 4), dark('B', 5)], yours: 'writes' },
    },
    'waits-its-time': {
      says: 'Five minutes, they said. My controller has a clock of its own',
      scene: { machines: [lit(open('A'), 4), dark('BC', 6)], yours: 'silent' },
    },
    'cancels-on-return': {
      says: 'The machine came back, and my controller deleted its Pod',
      scene: {
        machines: [lit(open('A'), 4), idle(shut('B'), 5)], yours: 'writes',
      },
    },
  },
  'replicaset': {
    'never-overshoots': {
      says: 'Three were asked for, and my controller made more',
      scene: {
        machines: [lit(open('ABC'), 5), lit([...open('D'), ...opening('E')])],
        yours: 'writes',
      },
    },
    'counts-the-living': {
      says: 'A Pod was on its way out, and my controller counted it',
      scene: {
        machines: [lit(open('AB'), 7), idle(shut('C'), 4)], yours: 'silent',
      },
    },
    'removes-the-least': {
      says: 'One Pod too many, and my controller took the wrong one',
      scene: {
        machines: [idle(shut('A'), 5), lit(opening('B'))], yours: 'writes',
      },
    },
  },
  'rollout': {
    'nobody-turned-away': {
      says: 'A new version came, and my controller let the old one go too soon',
      scene: { machines: [idle(shut('A'), 7)], yours: 'writes' },
    },
    'keeps-enough': {
      says: 'My controller closes more counters than the shop can spare',
      scene: {
        machines: [lit(open('A'), 6), idle(shut('BC'), 3)], yours: 'writes',
      },
    },
    'moves-on': {
      says: 'The new version could go on, and my controller stands still',
      scene: {
        machines: [lit(open('AB'), 5), lit(opening('C'))], yours: 'silent',
      },
    },
  },
  'proxy-rules': {
    'ready-only': {
      says: 'My rules mistake which counters are open',
      scene: {
        machines: [lit(open('A'), 2), idle(opening('B'), 6)], yours: 'writes',
      },
    },
    'fair-shares': {
      says: 'Equal shares for all counters, and my chances say otherwise',
      scene: {
        machines: [lit(open('A'), 8), lit(open('B'), 2), lit(open('C'))],
        yours: 'writes',
      },
    },
    'refuses-at-once': {
      says: 'The shop is closed, and my rules do not say so',
      scene: { machines: [idle(shut('A'), 7)], yours: 'silent' },
    },
  },
  'cluster-dns': {
    'finds-service': {
      says: 'Passengers ask for the shop by name, and my server misleads them',
      scene: { machines: [idle(open('AB'), 7)], yours: 'lost' },
    },
    'ready-addresses': {
      says: 'My name server mistakes which counters are open',
      scene: {
        machines: [lit(open('A'), 2), idle(shut('B'), 6)], yours: 'writes',
      },
    },
    'name-or-record': {
      says: 'No such name, or no such record? My server mixes them up',
      scene: { machines: [lit(open('A'), 7)], yours: 'lost' },
    },
  },
  ...AVAILABILITY_FAILURES,
};
