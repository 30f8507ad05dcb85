// Tests the choice of proxy from HTTPS_PROXY, NO_PROXY and the kubeconfig.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { proxyFor } from '../../../../cli/attach/login/proxy-choice.ts';

/** Each case has the server's URL, NO_PROXY, and whether the request bypasses
 *  HTTPS_PROXY. */
const CASES: readonly [string, string, boolean][] = [
  ['https://kube.example', '', false],
  ['https://kube.example', '*', true],
  ['https://kube.example', 'other.test, KUBE.example', true],
  ['https://api.kube.example', 'kube.example', true],
  ['https://api.kube.example', '.kube.example', true],
  ['https://api.kube.example', '*.kube.example', true],
  ['https://kube.example', '.kube.example', false],
  ['https://mykube.example', 'kube.example', false],
  ['https://kube.example:6443', 'kube.example:6443', true],
  ['https://kube.example', 'kube.example:443', true],
  ['https://kube.example:6443', 'kube.example:443', false],
  ['https://10.1.2.3:6443', '10.0.0.0/8', true],
  ['https://11.1.2.3:6443', '10.0.0.0/8', false],
  ['https://10.1.2.3:6443', '10.1.2.3', true],
  ['https://10.1.2.3:6443', '10.1.2.3:6443', true],
  ['https://10.1.2.3:6443', '10.1.2.3:443', false],
  ['https://[fd00::1]:6443', 'fd00::/8', true],
  ['https://[fd00::1]:6443', '[fd00::1]:6443', true],
  ['https://[fd00::1]:6443', 'fd00::2', false],
  ['https://kube.example', '10.0.0.0/99, 1/2, :, /', false],
  ['https://localhost:6443', '', true],
  ['https://127.0.0.2:6443', '', true],
  ['https://[::1]:6443', '', true],
];

test('NO_PROXY is read as Go reads it', () => {
  for (const [url, NO_PROXY, isExempt] of CASES) {
    const env = { HTTPS_PROXY: 'proxy.example:3128', NO_PROXY };
    const proxy = proxyFor(new URL(url), undefined, env);
    assert.equal(proxy?.href,
      isExempt ? undefined : 'http://proxy.example:3128/',
      `${url} with "${NO_PROXY}"`);
  }
});

test('the kubeconfig\'s own proxy is asked for every server', () => {
  const env = { NO_PROXY: '*' };
  const proxy = proxyFor(new URL('https://[::1]'), 'socks5://proxy:1', env);
  assert.equal(proxy?.href, 'socks5://proxy:1');
});
