// Reads the login plugin settings from kuberc, kubectl's preferences file.
// Upstream: kubectl/pkg/kuberc/kuberc.go and marshal.go, and the types in
// kubectl/pkg/config.

import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fieldsOf } from '../../../engine/entry/api-client.ts';
import { unicodeText } from '../../progress/text-encoding.ts';
import { Unable } from '../unable.ts';
import { yamlDocuments } from './kubeconfig-entries.ts';
import type { Fields } from './kubeconfig-entries.ts';

export interface Kuberc {
  readonly file: string;
  /** The credentialPluginPolicy, or '' if it is unset. */
  readonly policy: string;
  /** The plugin commands that may run. An entry with no command appears as
   *  ''. */
  readonly allowlist: readonly string[] | undefined;
}

/** Returns the kuberc settings, or undefined if kubectl would use none. Throws
 *  `Unable` if $KUBERC names a file that cannot be loaded. */
export function readKuberc(
  env: NodeJS.ProcessEnv,
  say: (line: string) => void,
): Kuberc | undefined {
  const { KUBERC: named = '', KUBECTL_KUBERC: gate = '' } = env;
  if (named === 'off' || gate.toLowerCase() === 'false') return undefined;
  const home = env['HOME'] || homedir();
  const file = named === '' ? join(home, '.kube', 'kuberc') : named;
  try {
    return settingsIn(readFileSync(file), file, say);
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    if (named !== '') throw new Unable(`kuberc: ${message}`);
    // As in kubectl, a broken file at the default path only causes a warning.
    if (code !== 'ENOENT') {
      say(`kuberc: no preferences loaded from ${file}: ${message}`);
    }
    return undefined;
  }
}

/** Returns the settings from the first valid YAML document, or undefined if the
 *  file is empty. Throws if no document is valid. */
function settingsIn(
  bytes: Buffer,
  file: string,
  say: (line: string) => void,
): Kuberc | undefined {
  const text = unicodeText(bytes);
  if (text === undefined) throw new Error('it is neither UTF-8 nor UTF-16');
  if (/^\s*(?:---\s+)*$/.test(`${text}\n`)) return undefined;
  for (const document of yamlDocuments(text)) {
    if (document.errors.length > 0) continue;
    const fields = fieldsOf(document.toJS());
    const known = FIELDS[String(fields['apiVersion'])];
    if (fields['kind'] !== 'Preference' || known === undefined) continue;
    const settings = settingsOf(fields, known);
    if (settings === undefined) continue;
    const odd = Object.keys(fields).find((field) =>
      /^credentialplugin/i.test(field) && !known.includes(field));
    if (odd !== undefined) {
      say(`kuberc: ignoring strict decoding error in ${file}: unknown field `
        + `"${odd}"`);
    }
    return { file, ...settings };
  }
  throw new Error(`no valid preferences found in ${file}`);
}

const POLICY = 'credentialPluginPolicy';
const ALLOWLIST = 'credentialPluginAllowlist';
/** The plugin-related fields that each API version supports. */
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  'kubectl.config.k8s.io/v1alpha1': [],
  'kubectl.config.k8s.io/v1beta1': [POLICY, ALLOWLIST],
};

/** Extracts the plugin settings, or undefined if a value has the wrong type. */
function settingsOf(
  fields: Fields,
  known: readonly string[],
): Omit<Kuberc, 'file'> | undefined {
  if (known.length === 0) return { policy: '', allowlist: undefined };
  const policy = fields[POLICY] ?? '';
  const list = fields[ALLOWLIST] ?? undefined;
  if (typeof policy !== 'string') return undefined;
  if (list === undefined) return { policy, allowlist: undefined };
  if (!Array.isArray(list)) return undefined;
  const allowlist = list.map(commandOf);
  return allowlist.includes(undefined)
    ? undefined : { policy, allowlist: allowlist as string[] };
}

/** Returns an allowlist entry's `command` (called `name` before 1.36), or
 *  undefined if the entry is invalid. */
function commandOf(entry: unknown): string | undefined {
  if (entry === null) return '';
  if (typeof entry !== 'object' || Array.isArray(entry)) return undefined;
  const { command, name } = fieldsOf(entry);
  const [one, other] = [command ?? '', name ?? ''];
  if (typeof one !== 'string' || typeof other !== 'string') return undefined;
  const isAmbiguous = one !== '' && other !== '' && one !== other;
  return isAmbiguous ? undefined : one || other;
}
