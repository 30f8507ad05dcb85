// The contents of files that lesson scenarios can refer to by name. Scenarios
// outside of lessons read such files from disk.

/** Gives the scheduler a second profile, which packs Pods. */
const PACKING = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- schedulerName: default-scheduler
- schedulerName: packing
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy: {type: MostAllocated}
`;

const FILES: Readonly<Record<string, string>> = { 'packing.yaml': PACKING };

export function lessonFile(name: string): string {
  const text = FILES[name];
  if (text !== undefined) return text;
  const known = Object.keys(FILES).join(', ');
  throw new Error(`a lesson has the files ${known}, found "${name}"`);
}
