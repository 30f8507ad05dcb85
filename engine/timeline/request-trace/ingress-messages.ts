// Generates the request trace messages for the steps inside the Ingress
// controller.

import { defined } from '../../machinery/api/defined.ts';
import type { IngressHop, IngressMatch, IngressStep }
  from '../../machinery/packets/ingress-hop.ts';
import { portsText } from './misconfigurations.ts';
import { shortKey as short } from '../describe.ts';
import { emptyReason } from './failure-reasons.ts';
import type { Snapshot } from './cluster-history.ts';
import type { TraceStep } from './tracer.ts';

type StepDetails = Pick<TraceStep, 'says' | 'because' | 'isFatal'>;
type Step<What> = Extract<IngressStep, { readonly what: What }>;

const NO_ANSWER = {
  499: 'The client stops waiting while the router still waits for the backend.',
  502: 'No try has brought an answer, so the router answers with 502.',
  504: 'No answer has come in time, so the router answers with 504.',
} as const;

export function ingressStep(
  moment: Snapshot,
  hop: IngressHop,
): Omit<TraceStep, 'hop'> {
  return { node: hop.node, pod: hop.pod, ...told(moment, hop) };
}

function told(moment: Snapshot, step: IngressStep): StepDetails {
  switch (step.what) {
    case 'certificate': return certificate(step);
    case 'wrong port': return {
      isFatal: true,
      says: step.isTls ? 'The client speaks TLS, and this port does not.'
        : 'This port speaks TLS, so the router answers plain HTTP with 400.',
    };
    case 'redirect': return {
      says: `The router answers with 308: ask at ${step.location}.`,
    };
    case 'rule': return { says: ruleWords(step) };
    case 'no rule': return noRule(step);
    case 'no endpoints': return {
      says: `The Service ${short(step.match.service)} has no endpoint for it, `
        + 'so the router answers with 503.',
      because: emptiness(moment, step.match, step.why), isFatal: true,
    };
    case 'endpoint': {
      const { attempt, endpoint, among } = step;
      return {
        says: `The router ${attempt === 1 ? 'takes' : 'tries again with'} ${
          endpoint}, ${among === 1 ? 'the only ready endpoint'
          : `whose turn it is among ${among} ready endpoints`}.`,
      };
    }
    case 'no answer': return { says: NO_ANSWER[step.status], isFatal: true };
  }
}

function ruleWords({ match, rewritten }: Step<'rule'>): string {
  const { host, path, pathType, port } = match;
  const ingress = `the Ingress ${short(match.ingress)}`;
  const found = path === undefined
    ? `No rule matches, so the default backend of ${ingress} takes it`
    : `A rule of ${ingress} matches (${host || 'any host'}, ${pathType} ${
      path})`;
  return `${found}: to the Service ${short(match.service)}, port ${port}${
    rewritten === undefined ? '' : `, as ${rewritten}`}.`;
}

function noRule({ host, path, tried, ignored }: Step<'no rule'>): StepDetails {
  const own = tried.length === 0
    ? `No Ingress of this controller has a path for the host ${host}.`
    : `The paths for this host are ${tried.join(', ')}.`;
  return {
    says: `No Ingress rule matches ${host}${path}, so the router answers with `
      + '404.',
    because: ignored === undefined ? own : `${own} The Ingress ${
      short(ignored)} is of a class that this controller does not serve.`,
    isFatal: true,
  };
}

function emptiness(
  moment: Snapshot,
  { service, port }: IngressMatch,
  why: Step<'no endpoints'>['why'],
): string {
  if (why === 'no service') {
    return 'There is no such Service in the namespace of the Ingress.';
  }
  if (why === 'none ready') return emptyReason(moment, service);
  const known = portsText(moment, service);
  return `It has no TCP port ${port}${known && `; its ports are ${known}`}.`;
}

function certificate(step: Step<'certificate'>): StepDetails {
  const { host, secret, problem, names = [], isRefused } = step;
  const named = `Secret ${short(secret ?? '')}`;
  if (problem === undefined) {
    return { says: `The router shows the certificate of the ${named}.` };
  }
  const because = {
    'not asked for': `No Ingress has a rule and TLS for ${host}.`,
    'no secret': secret === undefined
      ? `The Ingress names no Secret for ${host}.` : `There is no ${named}.`,
    'no certificate':
      `The ${named} lacks a certificate in tls.crt, or a key in tls.key.`,
    'other name': `The certificate of the ${named} is for ${
      names.join(', ') || 'no name'}, not for ${host}.`,
  }[problem];
  return defined({
    says: `The router shows its own certificate, which the client ${
      isRefused ? 'refuses' : 'does not check'}.`,
    because, isFatal: isRefused,
  });
}
