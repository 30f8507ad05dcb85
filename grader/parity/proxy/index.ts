// Door of this room: the engine's kube-proxy held against a real one.

export { proxyParity } from './parity.ts';
export type { ProxyRow } from './parity.ts';
export { readProxyRecording, RECORDED_MODES } from './recording.ts';
export { proxyTable } from './table.ts';
