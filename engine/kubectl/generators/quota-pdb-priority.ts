// kubectl create quota, poddisruptionbudget and priorityclass.
// Upstream: kubectl/pkg/cmd/create/create_{quota,pdb,priorityclass}.go. The
// behavior matches kubectl's.

import { poddisruptionbudgets, priorityclasses, resourcequotas }
  from '../../machinery/api/resource.ts';
import { flagOf, isOn } from '../arguments.ts';
import { UsageError } from '../errors.ts';
import { intOrString, listOf, wholeNumber } from '../flag-values.ts';
import { labelSelectorOf } from '../label-selector.ts';
import { generator } from './generator.ts';

export const quota = generator({
  resource: resourcequotas,
  about: 'Makes a ResourceQuota: what a namespace may have.',
  usage: '[--hard=KEY=VALUE,…] [--scopes=SCOPE,…]',
  flags: {
    hard: { help: 'What there may be at most: pods=10,cpu=4.' },
    scopes: { help: 'Which objects count: Terminating, BestEffort.' },
  },
  examples: ['kubectl create quota small --hard=pods=10,requests.cpu=4'],
  failure: 'failed to create quota:',
  make(_, { args }) {
    const hard = Object.fromEntries(listOf(args, 'hard').map((text) => {
      const pair = text.split('=');
      if (pair.length === 2) return pair;
      throw new UsageError(`Invalid argument syntax ${text}, expected `
        + '<resource>=<value>');
    })) as Record<string, string>;
    const scopes = listOf(args, 'scopes');
    if (scopes.includes('')) {
      throw new UsageError('invalid resource quota scope ""');
    }
    const spec = {
      ...(Object.keys(hard).length > 0 && { hard }),
      ...(scopes.length > 0 && { scopes }),
    };
    return { spec, status: {} };
  },
});

export const budget = generator({
  resource: poddisruptionbudgets,
  about: 'Makes a PodDisruptionBudget: how many Pods stay while nodes empty.',
  usage: '--selector=SELECTOR (--min-available=N | --max-unavailable=N)',
  flags: {
    'max-unavailable': { help: 'So many may be away: 1 or 25%.' },
    'min-available': { help: 'So many have to stay: 2 or 50%.' },
    selector: { help: 'The labels of the Pods.' },
  },
  examples: [
    'kubectl create poddisruptionbudget web --selector=app=web '
      + '--min-available=2',
  ],
  failure: 'failed to create poddisruptionbudgets:',
  make(_, { args }) {
    const selector = flagOf(args, 'selector') ?? '';
    const min = flagOf(args, 'min-available') ?? '';
    const max = flagOf(args, 'max-unavailable') ?? '';
    if (selector === '') throw new UsageError('a selector must be specified');
    if (min === '' && max === '') {
      throw new UsageError('one of min-available or max-unavailable must be '
        + 'specified');
    }
    if (min !== '' && max !== '') {
      throw new UsageError('min-available and max-unavailable cannot be both '
        + 'specified');
    }
    if (!/^\d+%?$/.test(min + max)) {
      throw new UsageError(`invalid format specified for ${
        min === '' ? 'max-unavailable' : 'min-available'}`);
    }
    const bound = min === '' ? { maxUnavailable: intOrString(max) }
      : { minAvailable: intOrString(min) };
    return {
      spec: { ...bound, selector: labelSelectorOf(selector) },
      status: {
        currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0,
        expectedPods: 0,
      },
    };
  },
});

export const priorityClass = generator({
  resource: priorityclasses,
  about: 'Makes a PriorityClass: which Pods go first.',
  usage: '--value=VALUE [--global-default]',
  flags: {
    description: { help: 'What it is for.' },
    'global-default': {
      isSwitch: true, help: 'For all Pods that name no class.',
    },
    'preemption-policy': {
      byDefault: 'PreemptLowerPriority',
      help: 'Whether its Pods push others away, or Never.',
    },
    value: { byDefault: '0', help: 'The higher, the earlier.' },
  },
  examples: ['kubectl create priorityclass high --value=1000'],
  failure: 'failed to create priorityclass:',
  make(_, { args }) {
    const description = flagOf(args, 'description') ?? '';
    return {
      ...(description !== '' && { description }),
      ...(isOn(args, 'global-default') && { globalDefault: true }),
      preemptionPolicy: flagOf(args, 'preemption-policy')
        ?? 'PreemptLowerPriority',
      value: wholeNumber(args, 'value', 0),
    };
  },
});
