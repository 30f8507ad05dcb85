// Session options and a manifest that the playground's tests share.
import { hop } from '../../../../cli/hop.ts';
import type { SessionHost } from '../../../../grader/scenario/session.ts';
import { parseYaml } from '../../../../grader/base/yaml.ts';

export const HOST: SessionHost = {
  parseYaml, options: { hop },
  readFile: (name) => {
    throw new Error(`there is no file ${name}`);
  },
};

export const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: nginx}]`;
