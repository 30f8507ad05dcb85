// Tests which credential plugins a kuberc policy allows. The cases come from
// the tests of kubectl and client-go.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { pluginPolicy }
  from '../../../../cli/attach/login/plugin-policy.ts';

const HOME = mkdtempSync(join(tmpdir(), 'clusterwright-kuberc-'));
after(() => rmSync(HOME, { recursive: true }));
mkdirSync(join(HOME, '.kube'));
const DEFAULT = join(HOME, '.kube', 'kuberc');
const NAMED = join(HOME, 'other');

const HEAD = 'apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\n';
const ALPHA = HEAD.replace('v1beta1', 'v1alpha1');
const DENY = 'credentialPluginPolicy: DenyAll\n';
const LIST = 'credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: ';
const PROGRAMS = ['/usr/bin/login', '/opt/login', '/usr/bin/other'];

interface Judged {
  /** The reason why the plugin is blocked, or '' if it may run. */
  readonly why: string;
  readonly said: readonly string[];
}

/** Writes `settings` as the kuberc file, and evaluates its policy for one
 *  plugin. */
function judge(
  settings: string | Uint8Array,
  { command = 'login', path = '/usr/bin/login', env = {} as object,
    file = DEFAULT } = {},
): Judged {
  writeFileSync(file, settings);
  const said: string[] = [];
  const machine = {
    isWindows: false, env: { HOME, PATH: '/usr/bin:/opt', ...env },
    isProgram: (each: string) => PROGRAMS.includes(each),
  };
  let why: string;
  try {
    why = pluginPolicy(machine, (line) => said.push(line))(
      command, path === '' ? undefined : path) ?? '';
  } catch (error) {
    why = (error as Error).message;
  } finally {
    rmSync(file);
  }
  return { why: why.replace(` (${file})`, ''), said };
}

test('without a policy every plugin may run', () => {
  for (const settings of [
    '', '---\n', HEAD, `${HEAD}credentialPluginPolicy: ""`,
    `${HEAD}credentialPluginPolicy: AllowAll`, `${HEAD}aliases: []`, ALPHA,
  ]) {
    assert.deepEqual(judge(settings), { why: '', said: [] }, settings);
  }
});

test('a policy may forbid all', () => {
  assert.equal(judge(HEAD + DENY).why,
    'plugin "login" not allowed: policy set to "DenyAll"');
});

test('a list names a command or leads to its program', () => {
  const refusal = (path: string): string => `plugin path "${path}" is not `
    + 'permitted by the credential plugin allowlist';
  const cases: [list: string, plugin: object, why: string][] = [
    ['[{command: login}]', {}, ''],
    ['[{name: login}]', {}, ''],
    ['[{name: login, command: login}]', {}, ''],
    ['[{command: /usr/bin/login}]', {}, ''],
    ['[{command: other}, {command: login}]', {}, ''],
    ['[{command: other}]', {}, refusal('/usr/bin/login')],
    // Bare names are resolved through PATH, both in the allowlist and in the
    // kubeconfig.
    ['[{command: login}]', { command: '/usr/bin/login' }, ''],
    ['[{command: login}]', { command: '/opt/login', path: '/opt/login' },
      refusal('/opt/login')],
    ['[{command: /opt/login}]', {}, refusal('/usr/bin/login')],
    ['[{command: other}]', { command: 'gone', path: '' },
      'plugin path "gone" cannot be resolved for credential plugin allowlist '
      + 'check: executable file not found'],
  ];
  for (const [list, plugin, why] of cases) {
    assert.equal(judge(HEAD + LIST + list, plugin).why, why, list);
  }
});

test('a policy that cannot be meant so lets nothing run', () => {
  const cases: [settings: string, why: string][] = [
    ['credentialPluginPolicy: denyall', 'unknown plugin policy: "denyall"'],
    ['credentialPluginPolicy: Allowlist', 'credential plugin policy set to '
      + '"Allowlist", but allowlist is unspecified'],
    [`${LIST}[]`, 'credential plugin policy set to "Allowlist", but allowlist '
      + 'is empty; use "DenyAll" policy instead'],
    [`${LIST}[{command: a}, {}]`, 'misconfigured credential plugin allowlist: '
      + 'empty allowlist entry #2'],
    [`${LIST}[{command: /usr//bin/login/}]`, 'non-normalized file path: '
      + '"/usr//bin/login/" vs "/usr/bin/login"'],
    ['credentialPluginAllowlist: [{command: login}]', 'misconfigured '
      + 'credential plugin allowlist: plugin policy is "" but allowlist is '
      + 'non-nil'],
    [`${DENY}credentialPluginAllowlist: []`, 'misconfigured credential plugin '
      + 'allowlist: plugin policy is "DenyAll" but allowlist is non-nil'],
  ];
  for (const [settings, why] of cases) {
    assert.equal(judge(HEAD + settings).why, why);
  }
});

test('KUBERC names another file, or none', () => {
  const named = { env: { KUBERC: NAMED }, file: NAMED };
  assert.match(judge(HEAD + DENY, named).why, /policy set to "DenyAll"$/);
  for (const env of [{ KUBERC: 'off' }, { KUBECTL_KUBERC: 'False' }]) {
    assert.equal(judge(HEAD + DENY, { env }).why, '');
  }
  assert.match(judge('', { env: { KUBERC: join(HOME, 'gone') } }).why,
    /^kuberc: ENOENT/);
});

test('of several documents the first that can be read counts', () => {
  const newer = HEAD.replace('v1beta1', 'v1');
  const broken = `${HEAD}credentialPluginPolicy: [1]\n`;
  assert.match(judge(`${newer}---\n${broken}---\n${HEAD}${DENY}---\n${ALPHA}`)
    .why, /"DenyAll"$/);
  assert.equal(judge(`${ALPHA}---\n${HEAD}${DENY}`).why, '');
});

test('a file that cannot be read is passed over, with a word, unless KUBERC '
  + 'names it', () => {
  const faulty = ['a: [1', 'kind: Preference', `${HEAD}${LIST}login`,
    `${HEAD}${LIST}[{name: a, command: b}]`, Uint8Array.of(0xff, 0, 0xff)];
  for (const settings of faulty) {
    const { why, said } = judge(settings);
    assert.equal(why, '');
    assert.match(said.join('\n'),
      /^kuberc: no preferences loaded from \S+: .+/);
    const named = { env: { KUBERC: NAMED }, file: NAMED };
    assert.match(judge(settings, named).why, /^kuberc: /);
  }
});

test('a setting that is misspelt is told', () => {
  const { why, said } = judge(`${HEAD}credentialPluginPolicies: DenyAll`);
  assert.equal(why, '');
  assert.deepEqual(said, ['kuberc: ignoring strict decoding error in '
    + `${DEFAULT}: unknown field "credentialPluginPolicies"`]);
  assert.equal(judge(ALPHA + DENY).said.length, 1);
});
