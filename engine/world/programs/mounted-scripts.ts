// Detects scripts that a container runs by path, such as '/scripts/start.sh'
// from a ConfigMap.
// Upstream: the Linux kernel's execve, which reads the "#!" line. Here, every
// script is treated as a shell script, and files in volumes are always
// executable.

import type { TaskSpec } from '../../node/container-runtime/shim.ts';
import { isWithin, normal } from './disk/paths.ts';

/** Returns whether a path is inside a volume and could be a script. For volumes
 *  that the kubelet populates, the file must also exist. */
export function mayBeScript({ mounts }: TaskSpec, path: string): boolean {
  if (!path.startsWith('/')) return false;
  const whole = normal(path);
  return mounts.some(({ containerPath, files }) => {
    const folder = normal(containerPath);
    if (!isWithin(whole, folder)) return false;
    const name = whole === folder ? '/' : whole.slice(folder.length);
    return files === undefined
      || Object.keys(files).some((file) => normal(file) === name);
  });
}
