// Compares the simulated kube-proxy with recordings of a real one. Also tests
// that the comparison notices each kind of difference.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import {
  proxyParity, proxyTable, readProxyRecording, RECORDED_MODES,
} from '../../grader/parity/proxy/index.ts';

const FOLDER = join(import.meta.dirname, '../../recordings/proxy');

function recorded(mode: string): string {
  return readFileSync(join(FOLDER, `${mode}.jsonl`), 'utf8');
}

for (const mode of RECORDED_MODES) {
  test(`in the mode ${mode} each step agrees with a real kube-proxy`, () => {
    const rows = proxyParity(readProxyRecording(recorded(mode)));
    assert.deepEqual(rows.flatMap(({ step, differences }) =>
      differences.map((difference) => `${step}: ${difference}`)), []);
    assert.match(proxyTable(rows).at(-1)!, /^47 of 47 steps agree/);
  });
}

/** Edits that falsify a recording. Each row has the proxy mode, the step, the
 *  original text, its replacement, and the first difference that should be
 *  reported. */
const FORGED: readonly (readonly [string, number, string, string, RegExp])[] = [
  ['iptables', 1, 'REJECT --reject-with icmp-port-unreachable', 'DROP',
    /expected dropped, found refused/],
  ['iptables', 2, '0.33333333349', '0.25000000000', /expected .* by 0\.250000/],
  ['iptables', 2, '! -s 10.244.0.0/16', '-s 10.244.0.0/16',
    /from 10\.244\.1\.99 .* expected to \S+ masqueraded/],
  ['iptables', 2, 'web cluster IP', 'web address', /^line \d+: expected/],
  ['iptables', 2, '[0.0037,0.0313]', '[0.1]', /^syncs: expected at \[100\]/],
  ['nftables', 2, '2 : 10.244.3.13 . 8080', '2 : 10.244.3.13 . 8081',
    /expected .*:8081/],
  ['nftables', 15, 'timeout 3h', 'timeout 2h', /expected .* kept 7200 s/],
  ['nftables', 1, '@cluster-ips reject', '@cluster-ips drop',
    /:7: expected dropped, found refused/],
];

for (const [mode, step, real, forged, words] of FORGED) {
  test(`a recording with "${forged}" for "${real}" differs`, () => {
    const lines = recorded(mode).split('\n').slice(0, step + 2);
    const last = lines.pop()!;
    assert.ok(last.includes(real));
    const rows = proxyParity(readProxyRecording(
      [...lines, last.replaceAll(real, forged)].join('\n')));
    assert.match(rows.at(-1)?.differences[0] ?? 'no difference', words);
  });
}
