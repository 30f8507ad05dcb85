// Exports the metrics-server component.

export { metricsServer } from './metrics-server.ts';
