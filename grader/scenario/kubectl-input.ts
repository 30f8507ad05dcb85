// Collects the input for a scenario's kubectl command: its stdin, and the files
// and folders that its arguments name. The files are read through the
// `SessionHost`.

import { plainPath } from '@clusterwright/engine';
import type { KubectlInput } from '@clusterwright/engine';
import type { SessionHost } from './session.ts';

const FOLDERS = ['-k', '--kustomize'];
const PATHS = [
  ...FOLDERS, '-f', '--filename', '--from-file', '--from-env-file',
  '--patch-file',
];

export function inputFor(
  args: readonly string[],
  stdin: string,
  host: SessionHost,
): KubectlInput {
  const files = new Map<string, string>();
  for (const path of pathsIn(args)) addPath(files, path, host);
  return { stdin, files: Object.fromEntries(files) };
}

/** Collects the input for a shell line by reading every word that looks like a
 *  file name. Missing files are skipped, and the command that needs one reports
 *  the error. */
export function inputForLine(
  line: string,
  stdin: string,
  host: SessionHost,
): KubectlInput {
  const files = new Map<string, string>();
  const [command = ''] = line.split('\n');
  const words = command.split(/[\s|;&<>'"()]+/);
  const named = words.filter((word) => /^[\w./-]*\w\.\w+$/.test(word));
  for (const path of [...pathsIn(words), ...named]) {
    try {
      addPath(files, path, host);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
    }
  }
  return { stdin, files: Object.fromEntries(files) };
}

/** Returns the paths in kubectl's arguments. For `logs`, `-f` means follow. */
function pathsIn(args: readonly string[]): readonly string[] {
  const verb = args.find((word, index) => !word.startsWith('-')
    && !/^-[^=]+$/.test(args[index - 1] ?? ''));
  if (verb === 'logs') return [];
  const end = args.indexOf('--');
  const words = end < 0 ? args : args.slice(0, end);
  return words.flatMap((word, index) => {
    const equals = word.indexOf('=');
    const flag = equals < 0 ? word : word.slice(0, equals);
    if (!PATHS.includes(flag)) return [];
    const value = equals < 0 ? words[index + 1] ?? '-' : word.slice(equals + 1);
    // `--from-file` may have the form KEY=PATH.
    const paths = flag === '--from-file'
      ? [value.slice(value.indexOf('=') + 1)] : value.split(',');
    // Skip stdin and URLs. kubectl itself reports that it cannot fetch a URL.
    return paths.filter((path) => path !== '-' && !/^https?:/.test(path));
  });
}

function addPath(
  files: Map<string, string>,
  named: string,
  host: SessionHost,
): void {
  const path = plainPath(named);
  const names = host.namesBelow?.(path) ?? [];
  if (names.length === 0) {
    files.set(path, host.readFile(path));
    return;
  }
  const inside = names.map((name) => plainPath(`${path}/${name}`));
  for (const name of inside) {
    if (!files.has(name)) files.set(name, host.readFile(name));
  }
  const kustomization = inside.find((name) =>
    /(^|\/)(kustomization\.ya?ml|Kustomization)$/.test(name));
  if (kustomization === undefined) return;
  for (const other of othersOf(files.get(kustomization)!, host)) {
    const whole = plainPath(`${path}/${other}`);
    const isKnown = [...files.keys()].some((name) =>
      name === whole || name.startsWith(`${whole}/`));
    if (!isKnown) addPath(files, whole, host);
  }
}

/** Paths that a kustomization refers to. */
function othersOf(text: string, host: SessionHost): readonly string[] {
  return host.parseYaml(text).flatMap((value) => {
    const { resources, bases, components } = value as Readonly<
      Record<string, unknown>
    >;
    return [resources, bases, components].flat()
      .filter((path) => typeof path === 'string');
  });
}
