// Tests kubectl with a custom resource, using a CronTab kind.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Shell } from './run.ts';

const GROUP = 'stable.example.com';

const DEFINITION = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: crontabs.${GROUP}}
spec:
  group: ${GROUP}
  scope: Namespaced
  names:
    plural: crontabs
    singular: crontab
    kind: CronTab
    shortNames: [ct]
    categories: [all]
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
    additionalPrinterColumns:
    - {name: Schedule, type: string, jsonPath: .spec.schedule}
    - {name: Replicas, type: integer, jsonPath: .spec.replicas, priority: 1}
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].status
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        description: A command by the clock.
        properties:
          spec:
            type: object
            required: [schedule]
            properties:
              schedule: {type: string, description: When it runs.}
              replicas: {type: integer, default: 1}
              steps:
                type: array
                items: {type: object, properties: {run: {type: string}}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
`;

const CRONTAB = `
apiVersion: ${GROUP}/v1
kind: CronTab
metadata: {name: mine}
spec: {schedule: '*/5 * * * *'}
`;

function shell(): Shell {
  const kubectl = new Shell({ nodes: 1, seed: 1 });
  assert.equal(kubectl.say('apply -f -', DEFINITION),
    `customresourcedefinition.apiextensions.k8s.io/crontabs.${GROUP} created`);
  kubectl.cluster.run('5s');
  return kubectl;
}

test('an object needs its definition first', () => {
  const kubectl = new Shell({ nodes: 1, seed: 1 });
  assert.equal(kubectl.say('apply -f -', CRONTAB),
    'error: resource mapping not found for name: "mine" namespace: "" from '
      + `"STDIN": no matches for kind "CronTab" in version "${GROUP}/v1"\n`
      + 'ensure CRDs are installed first');
});

test('apply makes, changes and leaves an object', () => {
  const kubectl = shell();
  const apply = (text: string): string => kubectl.say('apply -f -', text);
  const name = `crontab.${GROUP}/mine`;
  assert.equal(apply(CRONTAB), `${name} created`);
  assert.equal(apply(CRONTAB), `${name} unchanged`);
  assert.equal(apply(CRONTAB.replace('*/5', '*/9')), `${name} configured`);
  assert.equal(kubectl.say('scale --replicas=3 ct/mine'), `${name} scaled`);
  assert.equal(kubectl.say("get ct mine -o jsonpath='{.spec}'"),
    '{"replicas":3,"schedule":"*/9 * * * *"}');
  assert.equal(kubectl.say('apply --server-side --force-conflicts -f -',
    CRONTAB), `${name} serverside-applied`);
  assert.equal(kubectl.say('annotate ct mine a=b'), `${name} annotated`);
  assert.equal(kubectl.say('delete ct mine'),
    `crontab.${GROUP} "mine" deleted from default namespace`);
});

test('a strategic patch is refused by name', () => {
  const kubectl = shell();
  kubectl.say('apply -f -', CRONTAB);
  assert.match(kubectl.say(`patch ct mine -p '{"spec":{"replicas":2}}'`),
    /^error: application\/strategic-merge-patch\+json is not supported by /);
  assert.equal(
    kubectl.say(`patch ct mine --type=merge -p '{"spec":{"replicas":2}}'`),
    `crontab.${GROUP}/mine patched`);
});

test('a table has the columns of the definition', () => {
  const kubectl = shell();
  kubectl.say('apply -f -', CRONTAB);
  kubectl.say(`patch ct mine --subresource=status --type=merge -p '{"status":{
    "conditions":[{"type":"Other","status":"False"},
      {"type":"Ready","status":"True"}]}}'`);
  kubectl.cluster.run('2m');
  const table = `
NAME   SCHEDULE      READY   AGE
mine   */5 * * * *   True    2m`.slice(1);
  for (const type of ['ct', 'crontabs', `crontab.${GROUP}`,
    `crontabs.v1.${GROUP}`]) {
    assert.equal(kubectl.say(`get ${type}`), table);
  }
  assert.equal(kubectl.say('get ct -o wide'), `
NAME   SCHEDULE      REPLICAS   READY   AGE
mine   */5 * * * *   1          True    2m`.slice(1));
  assert.match(kubectl.say('get all'),
    /\ncrontab\.stable\.example\.com\/mine /);
});

test('its fields are listed, explained and described', () => {
  const kubectl = shell();
  kubectl.say('apply -f -', CRONTAB);
  assert.equal(kubectl.say(`api-resources --api-group=${GROUP}`), `
NAME       SHORTNAMES   APIVERSION              NAMESPACED   KIND
crontabs   ct           stable.example.com/v1   true         CronTab`.slice(1));
  const told = kubectl.say('explain ct.spec');
  assert.match(told, /schedule\t<string> -required-\n {4}When it runs\./);
  assert.match(kubectl.say('explain ct'), /A command by the clock\./);
  assert.match(kubectl.say('explain ct --recursive'),
    /\n {4}steps\t<\[\]Object>\n {6}run\t<string>/);
  assert.match(kubectl.say('describe ct mine'),
    /\nSpec:\n {2}Replicas: {2}1\n {2}Schedule: {2}\*\/5 \* \* \* \*\n/);
});

test('with its definition a kind is gone, objects and all', () => {
  const kubectl = shell();
  kubectl.say('apply -f -', CRONTAB);
  assert.match(kubectl.say(`delete crd crontabs.${GROUP}`), / deleted$/);
  assert.equal(kubectl.say('get ct'),
    'error: the server doesn\'t have a resource type "ct"');
  kubectl.say('apply -f -', DEFINITION);
  kubectl.cluster.run('5s');
  assert.equal(kubectl.say('get ct'),
    'No resources found in default namespace.');
  assert.ok(kubectl.cluster.runUntil('quiet', 60_000), 'the cluster is quiet');
});
