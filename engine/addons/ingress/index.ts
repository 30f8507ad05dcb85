// Exports the Ingress controller and its manifest.

export { ingressController } from './controller.ts';
export { INGRESS_MANIFEST } from './manifest.ts';
export { isControllerPod } from './options.ts';
