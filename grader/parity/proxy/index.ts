// Compares the engine's kube-proxy with recordings of a real one.

export { proxyParity } from './parity.ts';
export type { ProxyRow } from './parity.ts';
export { readProxyRecording, RECORDED_MODES } from './recording.ts';
export { proxyTable } from './report.ts';
