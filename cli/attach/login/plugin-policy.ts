// Decides which login plugins may run, according to kubectl's kuberc file.
// Rejects the same plugins as kubectl, with the same messages.
// Upstream: kubectl/pkg/kuberc, and checkAllowlistLocked and
// ValidatePluginPolicy in client-go/plugin/pkg/client/auth/exec/exec.go.

import { posix, win32 } from 'node:path';
import { Unable } from '../unable.ts';
import { readKuberc } from './kuberc.ts';
import type { Kuberc } from './kuberc.ts';
import { programAt } from './find-executable.ts';
import type { Platform } from './find-executable.ts';

/** Returns the reason why a plugin may not run, or undefined if it may. `path`
 *  is the resolved path of its executable, if one was found. */
export type PluginPolicy = (
  command: string,
  path: string | undefined,
) => string | undefined;

/** Loads the policy from kuberc. Throws `Unable` if the settings are
 *  inconsistent or $KUBERC names a file that cannot be loaded. */
export function pluginPolicy(
  machine: Platform,
  say: (line: string) => void,
): PluginPolicy {
  const kuberc = readKuberc(machine.env, say);
  if (kuberc === undefined) return () => undefined;
  const { file } = kuberc;
  const fault = faultIn(kuberc, machine);
  if (fault !== undefined) throw new Unable(`${fault} (${file})`);
  return (command, path) => {
    const why = refusalOf(kuberc, cleaned(command, machine), path, machine);
    return why === undefined ? undefined : `${why} (${file})`;
  };
}

/** Quotes a path like Go's %q. */
const quoted = (text: string): string => JSON.stringify(text);

/** Returns an error message if the settings are invalid, so that a typo does
 *  not silently disable the policy. */
function faultIn(
  { policy, allowlist }: Kuberc,
  machine: Platform,
): string | undefined {
  const isKnown = ['', 'AllowAll', 'DenyAll', 'Allowlist'].includes(policy);
  if (!isKnown) return `unknown plugin policy: ${quoted(policy)}`;
  if (policy !== 'Allowlist') {
    return allowlist === undefined ? undefined
      : 'misconfigured credential plugin allowlist: plugin policy is '
        + `${quoted(policy)} but allowlist is non-nil`;
  }
  const set = 'credential plugin policy set to "Allowlist", but allowlist is ';
  if (allowlist === undefined) return `${set}unspecified`;
  if (allowlist.length === 0) {
    return `${set}empty; use "DenyAll" policy instead`;
  }
  const empty = allowlist.indexOf('');
  if (empty >= 0) {
    return 'misconfigured credential plugin allowlist: empty allowlist entry '
      + `#${empty + 1}`;
  }
  const odd = allowlist.find((each) => cleaned(each, machine) !== each);
  return odd === undefined ? undefined
    : `non-normalized file path: ${quoted(odd)} vs ${
      quoted(cleaned(odd, machine))}`;
}

/** Returns the reason why kubectl would not run this command, if any. An
 *  allowlist entry matches the command itself or its resolved path. */
function refusalOf(
  { policy, allowlist = [] }: Kuberc,
  command: string,
  path: string | undefined,
  machine: Platform,
): string | undefined {
  if (policy === 'DenyAll') {
    return `plugin ${quoted(command)} not allowed: policy set to "DenyAll"`;
  }
  if (policy !== 'Allowlist' || allowlist.includes(command)) return undefined;
  if (path === undefined) {
    return `plugin path ${quoted(command)} cannot be resolved for credential `
      + 'plugin allowlist check: executable file not found';
  }
  const { basename } = machine.isWindows ? win32 : posix;
  const isListed = allowlist.some((each) => each === path
    || (basename(each) === basename(path)
      && programAt(each, machine) === path));
  return isListed ? undefined : `plugin path ${quoted(path)} is not permitted `
    + 'by the credential plugin allowlist';
}

/** Normalizes a path like Go's filepath.Clean. */
function cleaned(path: string, { isWindows }: Platform): string {
  const { normalize, parse } = isWindows ? win32 : posix;
  const normal = normalize(path);
  return normal === parse(normal).root ? normal : normal.replace(/[\\/]$/, '');
}
