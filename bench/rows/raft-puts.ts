// Measures main-thread time for a three-member etcd cluster to commit 10,000
// puts from 100 concurrent clients.

import { EtcdMembers } from '../../tests/harness/etcd-members.ts';
import { cpuMs } from '../cpu.ts';
import type { Row } from '../row.ts';

const AIM_MS = 1_000;
const PUTS = 10_000;
const CLIENTS = 100;

export const row: Row = {
  title: '10,000 puts, committed by three members of etcd',
  unit: 'ms',
  ours() {
    const etcd = new EtcdMembers();
    const store = etcd.at(etcd.settle());
    let [sent, answered] = [0, 0];
    const put = (): void => {
      if (sent === PUTS) return;
      sent += 1;
      store.txn([], [{ op: 'put', key: `/${sent % 1_000}`, value: sent }], [])
        .then(() => { answered += 1; }).then(put);
    };
    return cpuMs(() => {
      etcd.act(() => Array.from({ length: CLIENTS }, put));
      etcd.run(60_000, () => answered === PUTS);
    });
  },
  opponent: { name: 'aim', measure: () => AIM_MS },
};
