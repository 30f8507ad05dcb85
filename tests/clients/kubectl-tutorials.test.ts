// Works through three typical beginner tutorials with a real kubectl against
// the simulated API server.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RealKubectl, WITH_KUBECTL } from '../harness/real-kubectl.ts';
import { until } from '../harness/https-client.ts';

const PATIENTLY = '--timeout=4m';

test('a first Pod is run, asked, looked into and deleted', WITH_KUBECTL,
  async (t) => {
    const kubectl = await RealKubectl.serve(t);
    assert.equal(await kubectl.says('run hello --image=nginx:1.27'),
      'pod/hello created');
    await kubectl.says(`wait pod/hello --for=condition=Ready ${PATIENTLY}`);
    assert.match(await kubectl.says('get pods'), /\nhello +1\/1 +Running +0 /);
    assert.match(await kubectl.says('describe pod hello'),
      /Successfully assigned default\/hello to node-\d/);
    assert.match(await kubectl.says('logs hello'), /start worker processes/);
    assert.equal(await kubectl.says('exec hello -- hostname'), 'hello');

    const address = await kubectl.forward('pod/hello', 80);
    assert.match(await (await fetch(address)).text(), /Welcome to nginx!/);
    kubectl.write('index.html', '<h1>Ahoy</h1>\n');
    await kubectl.says('cp index.html hello:/usr/share/nginx/html/');
    assert.equal(await (await fetch(address)).text(), '<h1>Ahoy</h1>\n');

    await kubectl.says('delete pod hello');
    assert.equal((await kubectl.run('get pods')).stderr,
      'No resources found in default namespace.\n');
  });

test('a Deployment is exposed, scaled, updated, taken back and drained',
  WITH_KUBECTL, async (t) => {
    const kubectl = await RealKubectl.serve(t);
    const rolledOut = async (): Promise<void> => assert.match(
      await kubectl.says(`rollout status deployment/web ${PATIENTLY}`),
      /"web" successfully rolled out$/);
    const ofPods = async (path: string): Promise<string[]> => (await kubectl
      .says(`get pods -l app=web -o jsonpath={.items[*]${path}}`)).split(' ');
    await kubectl.says('create deployment web --image=nginx:1.27 --port=80');
    await kubectl.says('expose deployment web');
    const watch = kubectl.start('get deployment web --watch');
    await watch.prints(/^web /m);
    await kubectl.says('scale deployment web --replicas=3');
    await watch.prints(/^web +3\/3 /m);

    await kubectl.says('set image deployment/web nginx=nginx:1.28');
    await rolledOut();
    await kubectl.says('rollout undo deployment/web');
    await rolledOut();
    assert.match(await kubectl.says('rollout history deployment/web'),
      /\n2 +<none>\n3 +<none>$/);
    await until(async () => (await ofPods('.spec.containers[0].image')).join()
      === 'nginx:1.27,nginx:1.27,nginx:1.27', t.signal);

    const [node] = await ofPods('.spec.nodeName');
    const { stdout } = await kubectl.run(`drain ${node} ${PATIENTLY}`);
    assert.match(stdout, /pod\/web-\S+ evicted\n[^]*node\/node-\d drained\n$/);
    await rolledOut();
    assert.ok(!(await ofPods('.spec.nodeName')).includes(node!));
    const visit = await kubectl.run('run visitor --image=busybox --rm -i '
      + '--restart=Never --pod-running-timeout=4m', 'wget -qO- web\n');
    assert.match(visit.stdout, /Welcome to nginx![^]*pod "visitor" deleted/);
  });

const OFFICE = `
apiVersion: v1
kind: Pod
metadata: {name: office}
spec:
  containers:
  - name: clerk
    image: busybox
    command: [sh, -c, 'echo "open at $PIER"; sleep 1000000']
    envFrom: [{configMapRef: {name: timetable}}]
    volumeMounts: [{name: safe, mountPath: /safe}]
  volumes: [{name: safe, secret: {secretName: safe}}]
`;

test('a Pod gets settings and a secret in a namespace that a robot may read',
  WITH_KUBECTL, async (t) => {
    const kubectl = await RealKubectl.serve(t);
    await kubectl.says('create namespace harbour');
    await kubectl.says('config set-context --current --namespace=harbour');
    await kubectl.says('create configmap timetable --from-literal=PIER=4');
    await kubectl.says('create secret generic safe --from-literal=code=1234');
    await kubectl.says(`wait serviceaccount/default --for=create ${PATIENTLY}`);
    kubectl.write('office.yaml', OFFICE);
    await kubectl.says('apply -f office.yaml');
    await kubectl.says(`wait pod/office --for=condition=Ready ${PATIENTLY}`);
    assert.equal(await kubectl.says('logs office'), 'open at 4');
    assert.equal(await kubectl.says('exec office -- cat /safe/code'), '1234');

    await kubectl.says('create serviceaccount robot');
    await kubectl.says('create role reader --verb=get,list --resource=pods');
    await kubectl.says(
      'create rolebinding reader --role=reader --serviceaccount=harbour:robot');
    const token = await kubectl.says('create token robot');
    await kubectl.says(`config set-credentials robot --token=${token}`);
    await kubectl.says('config set-context --current --user=robot');
    assert.equal(await kubectl.says('auth can-i list pods'), 'yes');
    assert.equal((await kubectl.run('auth can-i get secrets')).stdout, 'no\n');
    assert.equal(await kubectl.says('get pods -o name'), 'pod/office');
    assert.match((await kubectl.run('exec office -- cat /safe/code')).stderr,
      /:harbour:robot" cannot create resource "pods\/exec"/);
  });
