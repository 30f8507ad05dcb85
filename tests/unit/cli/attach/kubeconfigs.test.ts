// Tests the requests that `clusterwright attach` sends for each kubeconfig. A
// real kubectl must send the same ones, unless the test case says otherwise.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import {
  mkdirSync, mkdtempSync, rmSync, writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { Connection } from '../../../../cli/attach/connection.ts';
import { loadAccess } from '../../../../cli/attach/kubeconfig.ts';
import { loopback } from '../../../harness/loopback-server.ts';
import { Witness } from '../../../harness/recording-server.ts';
import { BEARER, config, lab, ROWS } from './kubeconfig-cases.ts';
import type { Places, Row } from './kubeconfig-cases.ts';

const VERSION = { method: 'GET', path: '/version' } as const;

const hasKubectl = spawnSync('kubectl', ['version', '--client']).status === 0;

let witness: Witness;
let places: Places;
before(async () => {
  witness = await Witness.start();
  places = {
    url: witness.url, plainUrl: witness.plainUrl,
    httpProxy: await witness.httpProxy(),
    socksProxy: await witness.socksProxy(),
  };
});
after(() => witness.close());

interface Outcome {
  readonly sent: unknown;
  readonly tunnel: string | undefined;
  readonly complaint: string;
}

/** Writes a test case's files, runs the client, and returns what reached the
 *  server. */
async function play(
  row: Row,
  ask: (env: Record<string, string>) => Promise<string>,
): Promise<Outcome> {
  const folder = mkdtempSync(join(tmpdir(), 'clusterwright-kubeconfig-'));
  const { user = 'token: abc', cluster = lab } = row;
  const files = row.files?.(places)
    ?? { config: config(user, cluster(places)) };
  for (const [name, text] of Object.entries({ ...files, ...row.beside })) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { mode: 0o700 });
  }
  witness.heard.length = 0;
  witness.tunnels.length = 0;
  try {
    const complaint = await ask({
      PATH: process.env['PATH']!, HOME: folder, ...row.env?.(places),
      KUBECONFIG: Object.keys(files).map((name) => join(folder, name))
        .join(delimiter),
    });
    return {
      complaint, tunnel: witness.tunnels.at(-1),
      sent: witness.heard.find(({ path }) => path.endsWith('/version')),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Sends a request as `clusterwright attach` does. Resolves to the error
 *  message, or '' on success. */
async function attach(env: Record<string, string>): Promise<string> {
  try {
    const access = await loadAccess({ env });
    await new Connection(access, 'test').ask(VERSION, { timeoutMs: 30_000 });
    access.close();
    return '';
  } catch (error) {
    const { message, code = '' } = error as Error & { code?: string };
    return `${code}${message}`;
  }
}

function expectedOf({ sent, tunnel }: Row): Omit<Outcome, 'complaint'> {
  const port = new URL(witness.url).port;
  return {
    sent: sent === undefined
      ? undefined : { path: '/version', headers: {}, ...sent },
    tunnel: tunnel?.replace('PORT', port),
  };
}

for (const [name, row] of Object.entries(ROWS)) {
  test(name, async () => {
    const { complaint, ...heard } = await play(row, attach);
    if (row.refused === undefined) assert.equal(complaint, '');
    else assert.match(complaint, row.refused);
    assert.deepEqual(heard, expectedOf(row));
  });
}

test('a kubeconfig that a command prints, as by a shell\'s <( )', {
  skip: process.platform === 'win32' ? 'Windows has no such pipes' : false,
}, async () => {
  const { complaint, ...heard } = await play({}, async (env) => {
    const pipe = `${env['KUBECONFIG']}.pipe`;
    spawnSync('mkfifo', [pipe]);
    spawn('sh', ['-c', 'cat "$KUBECONFIG" > "$KUBECONFIG.pipe"'], { env });
    return attach({ ...env, KUBECONFIG: pipe });
  });
  assert.equal(complaint, '');
  assert.deepEqual(heard, expectedOf({ sent: BEARER }));
});

test('connections through proxies are kept', async () => {
  for (const proxy of [places.httpProxy, places.socksProxy]) {
    const row: Row = {
      cluster: (all) => `${lab(all)}, proxy-url: "${proxy}"`,
    };
    await play(row, async (env) => {
      const access = await loadAccess({ env });
      const connection = new Connection(access, 'test');
      for (let i = 0; i < 3; i += 1) {
        await connection.ask(VERSION, { timeoutMs: 30_000 });
      }
      access.close();
      return '';
    });
    assert.equal(witness.heard.length, 3);
    assert.equal(witness.tunnels.length, 1, proxy);
  }
});

test('an authority that this machine trusts', async () => {
  const script = `
    const [, cli] = process.argv;
    const { Connection } = await import(cli + 'connection.ts');
    const { loadAccess } = await import(cli + 'kubeconfig.ts');
    const connection = new Connection(await loadAccess({}), 'test');
    await connection.ask(${JSON.stringify(VERSION)}, { timeoutMs: 30_000 });`;
  const cli = new URL('../../../../cli/attach/', import.meta.url).href;
  const row: Row = {
    cluster: ({ url }) => `server: "${url}"`,
    beside: { 'ca.crt': loopback('ca.crt') }, sent: BEARER,
  };
  const trusting = (command: string, ...args: string[]) =>
    (env: Record<string, string>): Promise<string> => {
      const SSL_CERT_FILE = join(env['HOME']!, 'ca.crt');
      return run(command, args, { ...env, SSL_CERT_FILE });
    };
  const commands = [
    trusting(process.execPath, '--input-type=module', '-e', script, cli),
    ...hasKubectl ? [trusting('kubectl', 'version')] : [],
  ];
  for (const command of commands) {
    const { complaint, ...heard } = await play(row, command);
    assert.equal(complaint, '');
    assert.deepEqual(heard, expectedOf(row));
  }
});

/** Runs a command. Resolves to its stderr if it fails, or '' on success. */
function run(
  command: string,
  args: readonly string[],
  env: Record<string, string>,
): Promise<string> {
  const child = spawn(command, args, {
    env, stdio: ['ignore', 'ignore', 'pipe'],
  });
  let complaint = '';
  child.stderr.on('data', (text) => complaint += text);
  return new Promise((resolve) => {
    child.on('close', (code) => resolve(code === 0 ? '' : complaint));
  });
}

for (const [name, row] of Object.entries(ROWS)) {
  if (row.butKubectl === 'is not asked') continue;
  test(`kubectl, too: ${name}`, {
    skip: hasKubectl ? false : 'kubectl is not on PATH',
  }, async () => {
    const { complaint, ...heard } = await play(row, (env) =>
      run('kubectl', ['version'], env));
    if (row.refused !== undefined || row.butKubectl === 'refuses') {
      assert.notEqual(complaint, '');
      return;
    }
    assert.equal(complaint, '');
    assert.deepEqual(heard, expectedOf(row));
  });
}
