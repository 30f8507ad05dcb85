// Tests a Pod's hostname, /etc/hosts and /etc/resolv.conf, and the spec fields
// that control them. The expected file contents are upstream's.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cluster } from '../../../../engine/index.ts';
import { create, oneNode, podRunning, POLITE } from '../node-run.ts';

function exec(cluster: Cluster, script: string, pod = 'p'): string {
  const command = ['exec', pod, '--', 'sh', '-c', script];
  const run = cluster.kubectl(command);
  cluster.runUntil(() => run.result !== undefined, 20_000);
  return `${run.result?.stdout}${run.result?.stderr}`.trim();
}

/** Creates a cluster with a Service `web`, and a Pod `p` with these spec
 *  fields. */
function withPod(spec: object): Cluster {
  const cluster = oneNode();
  cluster.kubectl(['run', 'web', '--image=nginx:1.27', '--port=80',
    '--expose']);
  create(cluster, podRunning('p', POLITE, {}, spec));
  cluster.run(10_000);
  return cluster;
}

test('hostAliases are lines of /etc/hosts, and lead somewhere', () => {
  const cluster = withPod({});
  const ip = exec(cluster, 'hostname -i', 'web');
  const aliases = [
    { ip, hostnames: ['db.example.com', 'db'] }, { ip: '10.1.2.3' },
  ];
  create(cluster, podRunning('q', POLITE, {}, { hostAliases: aliases }));
  cluster.run(5_000);
  assert.equal(exec(cluster, 'tail -n 5 /etc/hosts', 'q'),
    `${exec(cluster, 'hostname -i', 'q')}\tq\n\n# Entries added by `
    + `HostAliases.\n${ip}\tdb.example.com\tdb\n10.1.2.3`);
  const ask = 'wget -qO- http://db.example.com | grep title';
  assert.match(exec(cluster, ask, 'q'), /Welcome to nginx/);
  assert.match(exec(cluster, ask, 'p'), /bad address 'db\.example\.com'/);
});

test('a Pod may choose its nameserver, and then finds what that knows', () => {
  const other = { nameservers: ['192.0.2.1'], searches: ['example.org'] };
  const cluster = withPod({ dnsPolicy: 'None', dnsConfig: {
    ...other, options: [{ name: 'ndots', value: '2' }, { name: 'edns0' }],
  } });
  assert.equal(exec(cluster, 'cat /etc/resolv.conf'), 'search example.org\n'
    + 'nameserver 192.0.2.1\noptions ndots:2 edns0');
  assert.match(exec(cluster, 'wget -qO- http://web'), /bad address 'web'/);
});

test('what dnsConfig says is added to what the policy gives', () => {
  const cluster = withPod({ dnsConfig: {
    searches: ['shop.svc.cluster.local'],
    options: [{ name: 'ndots', value: '2' }],
  } });
  assert.equal(exec(cluster, 'cat /etc/resolv.conf'), 'search '
    + 'default.svc.cluster.local svc.cluster.local cluster.local '
    + 'shop.svc.cluster.local\nnameserver 10.96.0.10\noptions ndots:2');
  assert.match(exec(cluster, 'wget -qO- http://web'), /Welcome to nginx/);
  cluster.kubectl(['create', 'namespace', 'shop']);
  cluster.run(2_000);
  assert.match(exec(cluster, 'wget -qO- http://till'), /bad address/);
  cluster.kubectl(['run', 'till', '--image=nginx:1.27', '--port=80',
    '--expose', '-n', 'shop']);
  cluster.run(10_000);
  assert.match(exec(cluster, 'wget -qO- http://till'), /Welcome to nginx/);
});

test("the node's own resolver knows no Service", () => {
  for (const spec of [{ dnsPolicy: 'Default' }, { hostNetwork: true }]) {
    const cluster = withPod(spec);
    assert.match(exec(cluster, 'wget -qO- http://web'), /bad address 'web'/);
  }
  const cluster = withPod({
    hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet',
  });
  assert.match(exec(cluster, 'wget -qO- http://web'), /Welcome to nginx/);
});

test('a container is called as its Pod says', () => {
  const cluster = withPod({ hostname: 'one', subdomain: 'db' });
  assert.equal(exec(cluster, 'hostname; cat /etc/hostname; echo $HOSTNAME'),
    'one\none\none');
  assert.match(exec(cluster, 'tail -n 1 /etc/hosts'),
    /\tone\.db\.default\.svc\.cluster\.local\tone$/);
  assert.equal(exec(withPod({
    hostname: 'one', subdomain: 'db', setHostnameAsFQDN: true,
  }), 'hostname'), 'one.db.default.svc.cluster.local');
});
