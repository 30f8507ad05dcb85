// Builds the Pod for `kubectl run`, and the Service for --expose.
// Upstream: kubectl/pkg/cmd/run createPod and createService. The objects and
// error messages match kubectl's.

import { isOn, flagOf } from '../arguments.ts';
import type { Arguments } from '../arguments.ts';
import { misuse, UsageError } from '../errors.ts';
import { labelsIn, repeated, required } from '../flag-values.ts';

const POLICIES = ['Always', 'Never', 'OnFailure'];
const PULLS = ['Always', 'IfNotPresent', 'Never'];

/** Whether the command attaches to the container. --stdin implies --attach. */
export function isAttached(args: Arguments): boolean {
  return isOn(args, 'attach', isOn(args, 'stdin'));
}

export function podFor(args: Arguments, name: string): object {
  const { rest, words } = args;
  const behind = [...words.slice(1), ...rest];
  const annotations = pairsOf(repeated(args, 'annotations'), 'annotations');
  const env = repeated(args, 'env').map((pair) => {
    const equals = pair.indexOf('=');
    if (equals > 0) {
      return { name: pair.slice(0, equals), value: pair.slice(equals + 1) };
    }
    throw new UsageError(`invalid env: ${pair}`);
  });
  const port = portIn(args);
  const pull = oneOf(args, 'image-pull-policy', 'image pull policy', PULLS);
  const hasInput = isOn(args, 'stdin');
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name, labels: labelsFor(args, name),
      ...(annotations && { annotations }),
    },
    spec: {
      containers: [{
        name,
        image: flagOf(args, 'image'),
        ...(behind.length > 0
          && { [isOn(args, 'command') ? 'command' : 'args']: behind }),
        ...(port !== undefined && { ports: [{ containerPort: port }] }),
        ...(env.length > 0 && { env }),
        ...(pull && { imagePullPolicy: pull }),
        resources: {},
        ...(isOn(args, 'privileged')
          && { securityContext: { privileged: true } }),
        ...(hasInput && { stdin: true, stdinOnce: true }),
        ...(isOn(args, 'tty') && { tty: true }),
      }],
      dnsPolicy: 'ClusterFirst',
      restartPolicy: oneOf(args, 'restart', 'restart policy', POLICIES)
        || 'Always',
    },
    status: {},
  };
}

export function serviceFor(args: Arguments, name: string): object {
  const port = portIn(args);
  const labels = flagOf(args, 'labels');
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, ...(labels && { labels: labelsFor(args, name) }) },
    spec: {
      ports: [{ port, protocol: 'TCP', targetPort: port }],
      selector: labelsFor(args, name),
    },
    status: { loadBalancer: {} },
  };
}

/** Validates the command line and returns the Pod's name. Throws a UsageError
 *  for missing or conflicting flags. */
export function checkRun(args: Arguments): string {
  required(args, 'image');
  const [name] = args.words;
  if (name === undefined) throw misuse('run', 'NAME is required for run');
  const image = flagOf(args, 'image')!;
  if (image === '') throw new UsageError('--image is required');
  if (!REFERENCE.test(image)) {
    throw new UsageError(`Invalid image name "${image}": invalid reference `
      + 'format');
  }
  const refusals: readonly (readonly [boolean, string])[] = [
    [isOn(args, 'tty') && !isOn(args, 'stdin'), '-i/--stdin is required for '
      + 'containers with -t/--tty=true'],
    [isOn(args, 'expose') && !args.flags.has('port'), '--port must be set when '
      + 'exposing a service'],
    [isOn(args, 'rm') && !isAttached(args), '--rm should only be used for '
      + 'attached containers'],
    [isAttached(args) && args.flags.has('dry-run')
      && flagOf(args, 'dry-run') !== 'none',
    "--dry-run=[server|client] can't be used with attached containers options "
      + '(--attach, --stdin, or --tty)'],
  ];
  const wrong = refusals.find(([isWrong]) => isWrong);
  if (wrong === undefined) return name;
  throw misuse('run', wrong[1]);
}

/** Matches a valid image reference. The registry host may have uppercase
 *  letters, but the path may not. Upstream: distribution/reference
 *  ReferenceRegexp. */
const REFERENCE = (() => {
  const host = '[A-Za-z\\d]([A-Za-z\\d-]*[A-Za-z\\d])?';
  const part = '[a-z\\d]+(([._]|__|-+)[a-z\\d]+)*';
  return new RegExp(`^(${host}(\\.${host})*(:\\d+)?/)?${part}(/${part})*`
    + '(:\\w[\\w.-]{0,127})?(@[A-Za-z][\\w+.-]*:[\\dA-Fa-f]{32,})?$');
})();

function portIn(args: Arguments): number | undefined {
  const port = flagOf(args, 'port');
  if (port === undefined) return undefined;
  if (/^\d+$/.test(port)) return Number(port);
  throw new UsageError('--port must be a number');
}

function oneOf(
  args: Arguments,
  flag: string,
  what: string,
  known: readonly string[],
): string {
  const word = flagOf(args, flag) ?? '';
  if (word === '' || known.includes(word)) return word;
  throw new UsageError(`invalid ${what}: ${word}`);
}

function labelsFor(args: Arguments, name: string): object {
  const text = flagOf(args, 'labels');
  if (!text) return { run: name };
  return labelsIn(text);
}

function pairsOf(
  pairs: readonly string[],
  what: string,
): object | undefined {
  if (pairs.length === 0) return undefined;
  const wrong = pairs.find((pair) => !/^[^=]+=/.test(pair));
  if (wrong !== undefined) {
    throw new UsageError(`invalid ${what} format: ${wrong}`);
  }
  return Object.fromEntries(pairs.map((pair) => {
    const equals = pair.indexOf('=');
    return [pair.slice(0, equals), pair.slice(equals + 1)];
  })) as object;
}
