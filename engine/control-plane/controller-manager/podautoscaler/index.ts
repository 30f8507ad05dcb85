// Exports the HPA controller, its replica calculator and its scaling history.

export { horizontalPodAutoscalerController } from './horizontal.ts';
export { replicasFor } from './replica-calculator.ts';
export type { PodMetric, ReplicaQuery } from './replica-calculator.ts';
export { ScaleHistory } from './scale-history.ts';
export type { ScaleRequest } from './scale-history.ts';
