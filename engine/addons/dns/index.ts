// Exports the cluster DNS server and its installer.

export { kubeadm } from './kubeadm.ts';
export { nameServer } from './server.ts';
