// The help text for `kubectl VERB --help` and for `kubectl` with no arguments.
// Upstream: kubectl/pkg/util/templates. The sections and their order match
// kubectl's, but the wording is our own.

import type { Flag, Flags, Verb, Verbs } from './invocation.ts';

/** Returns a command's help. `path` is its full name, like 'rollout status'. */
export function helpOf(path: string, verb: Verb): string[] {
  const { about, usage, flags, examples = [], members } = verb;
  const lines = [about];
  if (examples.length > 0) {
    lines.push('', 'Examples:', ...examples.map((line) => `  ${line}`));
  }
  if (members !== undefined) {
    lines.push('', 'Available Commands:', ...listed(members));
  }
  if (Object.keys(flags).length > 0) {
    lines.push('', 'Options:', ...optionLines(flags));
  }
  return [...lines, '', 'Usage:', `  kubectl ${path} ${usage}`.trimEnd()];
}

export function optionLines(flags: Flags): string[] {
  return Object.entries(flags)
    .filter(([, { deprecated }]) => deprecated === undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1)).flatMap(optionLine);
}

function optionLine([name, flag]: readonly [string, Flag]): string[] {
  const { short, isSwitch = false, byDefault, help } = flag;
  const value = isSwitch && byDefault === undefined
    ? 'false' : `'${byDefault ?? ''}'`;
  const letter = short === undefined ? '' : `-${short}, `;
  return [`    ${letter}--${name}=${value}:`, `\t${help}`, ''];
}

/** The groups of commands in the help text. Upstream: pkg/cmd/cmd.go, which
 *  lists them in the same order. */
const GROUPS: readonly (readonly [title: string, verbs: string])[] = [
  ['Basic Commands (Beginner)', 'create expose run set'],
  ['Basic Commands (Intermediate)', 'explain get edit delete'],
  ['Deploy Commands', 'rollout scale autoscale'],
  ['Cluster Management Commands',
    'certificate cluster-info top cordon uncordon drain taint'],
  ['Troubleshooting and Debugging Commands', 'describe logs attach exec '
    + 'port-forward proxy cp auth debug events'],
  ['Advanced Commands', 'diff apply patch replace wait kustomize'],
  ['Settings Commands', 'label annotate completion'],
];

/** Returns the output of a bare `kubectl`: all commands, without aliases. */
export function overview(verbs: Verbs): string[] {
  const grouped = new Set(['options']);
  const groups = GROUPS.map(([title, names]) => {
    const own = names.split(' ').filter((name) => name in verbs);
    own.forEach((name) => grouped.add(name));
    const lines = own.map((name) => lineOf(name, verbs[name]!, WIDTH));
    return [`${title}:`, ...lines, ''];
  });
  const others = Object.fromEntries(Object.entries(verbs)
    .filter(([name]) => !grouped.has(name)));
  return [
    'kubectl controls the Kubernetes cluster manager.', '',
    ...groups.flat(), 'Other Commands:', ...listed(others, WIDTH), '',
    'Usage:', '  kubectl [flags] [options]', '',
    'Use "kubectl <command> --help" for more information about a given '
      + 'command.',
    'Use "kubectl options" for a list of global command-line options (applies '
      + 'to all commands).',
  ];
}

/** The width of the name column. It fits 'cluster-info' and 'port-forward'. */
const WIDTH = 13;

function lineOf(name: string, { about }: Verb, width: number): string {
  return `  ${name.padEnd(width)}   ${about}`;
}

function listed(verbs: Verbs, least = 0): string[] {
  const names = new Map<Verb, string>();
  for (const [name, verb] of Object.entries(verbs)) {
    if (!names.has(verb)) names.set(verb, name);
  }
  const width = Math.max(least,
    ...[...names.values()].map(({ length }) => length));
  return [...names].sort(([, a], [, b]) => (a < b ? -1 : 1))
    .map(([verb, name]) => lineOf(name, verb, width));
}
