// Writes the kubeconfig, token and CA files to a cluster's folder.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { credentialFiles, KUBECONFIG } from '../access/secrets.ts';
import type { Secrets } from '../access/secrets.ts';
import { inFolder, readIfThere, replaceFile } from './atomic-files.ts';

/** Writes the files and returns the kubeconfig's path. An existing kubeconfig
 *  is kept if it still points at this server, because it holds the user's
 *  contexts and namespace. */
export function writeCredentials(
  folder: string,
  url: string,
  secrets: Secrets,
): string {
  const authority = Buffer.from(secrets.authority.cert).toString('base64');
  const leadsHere = (text: string): boolean => text.includes(authority)
    && text.split(/\s+/).includes(url);
  inFolder(folder, () => {
    for (const [name, text] of Object.entries(credentialFiles(url, secrets))) {
      const path = join(folder, name);
      const old = readIfThere(path)?.toString() ?? '';
      const stays = name === KUBECONFIG ? leadsHere(old) : old === text;
      if (!stays) replaceFile(path, [Buffer.from(text)]);
    }
  });
  return join(folder, KUBECONFIG);
}

/** Creates a temporary folder that only its owner can read. It is deleted by
 *  `remove`, or else when the process exits. */
export function passingFolder(): { path: string; remove: () => void } {
  const path = inFolder(tmpdir(), () =>
    mkdtempSync(join(tmpdir(), 'clusterwright-cluster-')));
  const remove = (): void => {
    process.off('exit', remove);
    rmSync(path, { recursive: true, force: true });
  };
  process.on('exit', remove);
  return { path, remove };
}
