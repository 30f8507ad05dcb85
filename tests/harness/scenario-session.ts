// A test cluster that is driven by the commands of scenario files, such as
// `kubectl get pods` or `crash node-1`.

import { parseYaml, readStep, Session } from '@clusterwright/grader';

export interface Typed {
  readonly session: Session;
  /** Runs the commands in order, and returns the last one's output. */
  readonly type: (...lines: string[]) => Promise<string>;
  /** Creates a Pod; `spec` has the fields of its spec in YAML's flow style. */
  readonly pod: (name: string, spec: string) => Promise<void>;
}

export async function typedTo(cluster: string, nodes = ''): Promise<Typed> {
  const session = new Session({ readFile: () => '', parseYaml });
  await session.execute({ ...readStep(`cluster ${cluster}`), input: nodes });
  return {
    session,
    async type(...lines) {
      let printed = '';
      for (const line of lines) printed = await session.execute(readStep(line));
      return printed;
    },
    async pod(name, spec) {
      const input = `{apiVersion: v1, kind: Pod, metadata: {name: ${
        name}, labels: {app: ${name}}}, spec: {${spec}}}`;
      const said = await session.execute({
        ...readStep('kubectl create -f -'), input: `---\n${input}`,
      });
      if (said !== `pod/${name} created`) throw new Error(said);
    },
  };
}

export const NGINX = 'containers: [{name: app, image: nginx}]';
export const IDLE
  = 'containers: [{name: app, image: busybox, command: [sleep, "9999"]}]';
