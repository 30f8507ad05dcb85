// The types of autoscaling/v2. Import them as a namespace, as in Go: `import
// type * as autoscalingv2 from '…/api/autoscalingv2.ts'`.

export * from './horizontal-pod-autoscaler.ts';
