// Tests a real kubectl's streaming commands (exec, cp, port-forward, logs)
// against the simulated API server.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { RealKubectl, WITH_KUBECTL } from '../harness/real-kubectl.ts';
import { until } from '../harness/https-client.ts';

/** At this verbosity, kubectl logs when it falls back from WebSocket to
 *  SPDY. */
const TELLING = '-v=4';
const FALLBACK = /fallback/i;
const EVERY_BYTE = Buffer.from(Array.from({ length: 70_000 }, (_, i) => i * 7));

test('a real kubectl streams', WITH_KUBECTL, async (t) => {
  const kubectl = await RealKubectl.serve(t, { nodes: 1 });
  await kubectl.says('run web --image=nginx:1.27');
  await kubectl.says("run clock --image=busybox -- sh -c 'i=0; while true; do "
    + "i=$((i+1)); echo $i; sleep 1; done'");
  await kubectl.says('wait pods --all --for=condition=Ready --timeout=4m');

  for (const [protocol, isOn] of [['WebSocket', true], ['SPDY', false]]) {
    kubectl.env = {
      KUBECTL_REMOTE_COMMAND_WEBSOCKETS: String(isOn),
      KUBECTL_PORT_FORWARD_WEBSOCKETS: String(isOn),
    };

    await t.test(`input, both outputs and the exit code by ${protocol}`,
      async () => {
        const { stdout, stderr, code } = await kubectl.run(
          `${TELLING} exec -i web -- sh -c 'cat; echo oh >&2; exit 3'`, 'hé\n');
        assert.deepEqual([stdout, code], ['hé\n', 3]);
        assert.match(stderr, /^oh$/m);
        assert.doesNotMatch(stderr, FALLBACK);
      });

    await t.test(`several connections to a port by ${protocol}`, async () => {
      const forward = kubectl.start(
        `${TELLING} port-forward --address 127.0.0.1 web :80 :81`);
      const [, open, closed] = await forward
        .prints(/(127\S+) -> 80\n.* (127\S+) -> 81\n/);
      const answers = await Promise.all(['/', '/none', '/']
        .map((path) => fetch(`http://${open}${path}`)));
      assert.deepEqual(answers.map(({ status }) => status), [200, 404, 200]);
      await assert.rejects(fetch(`http://${closed}`));
      const { stderr } = await forward.ended;
      assert.match(stderr, /connection refused[^]*lost connection to pod/);
      assert.doesNotMatch(stderr, FALLBACK);
    });
  }
  kubectl.env = {};

  await t.test('a shell answers each line before the next comes', async () => {
    const shell = kubectl.start('exec -i web -- sh');
    shell.child.stdin.write('cd /etc; pier=4; echo first | cat\n');
    await shell.prints(/first\n/);
    shell.child.stdin.end('cat <<END\n$pier\nEND\npwd\nexit 5\necho late\n');
    const { stdout, code } = await shell.ended;
    assert.deepEqual([stdout, code], ['first\n4\n/etc\n', 5]);
  });

  await t.test('a folder goes there and back with every byte', async () => {
    const long = `cargo/${'ü'.repeat(70)}/note`;
    kubectl.write('cargo/deep/bytes', EVERY_BYTE);
    kubectl.write(long, 'fragile\n');
    await kubectl.says('cp cargo web:/srv/cargo');
    assert.equal(await kubectl.says(`exec web -- cat /srv/${long}`), 'fragile');
    assert.equal((await kubectl.run('cp web:/srv/cargo back/cargo')).code, 0);
    const back = (name: string): Buffer =>
      readFileSync(join(kubectl.folder, 'back', name));
    assert.ok(back('cargo/deep/bytes').equals(EVERY_BYTE));
    assert.equal(back(long).toString(), 'fragile\n');
  });

  await t.test('a program that is not there, in the runtime\'s words',
    async () => assert.match((await kubectl.run('exec web -- vim')).stderr,
      /^error: Internal error .* exec: "vim": executable file not found/));

  await t.test('a Service answers by way of the API server', async () => {
    await kubectl.says('expose pod web --port=8080 --target-port=80');
    await until(async () => (await kubectl.says('get endpointslices'))
      .includes('\nweb-'), t.signal);
    assert.match(await kubectl.says(
      'get --raw /api/v1/namespaces/default/services/web:8080/proxy/'),
    /Welcome to nginx!/);
  });

  await t.test('a log is followed to its end without a gap', async () => {
    const log = kubectl.start('logs -f clock --tail=1');
    await log.prints(/(\d+\n){4}/);
    await kubectl.says('delete pod clock --now');
    const { stdout, code } = await log.ended;
    const numbers = stdout.trim().split('\n').map(Number);
    assert.deepEqual(numbers, numbers.map((_, i) => numbers[0]! + i));
    assert.equal(code, 0);
  });
});
