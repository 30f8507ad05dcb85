// Pairs a scenario's steps with the manifests that they apply, for display.

import type { Story } from '../kit/check.ts';

export interface StepWithManifest {
  readonly step: string;
  /** The lines of the manifest that the step applies. Empty if an earlier step
   *  already showed it. */
  readonly manifest: readonly string[];
}

export function appliedIn(
  { steps, files = {} }: Story,
): readonly StepWithManifest[] {
  const left = new Map(Object.entries(files));
  return steps.map((step) => {
    const name = step.split(' ').find((word) => left.has(word));
    const manifest = name === undefined ? '' : left.get(name)!.trimEnd();
    if (name !== undefined) left.delete(name);
    return { step, manifest: manifest === '' ? [] : manifest.split('\n') };
  });
}
