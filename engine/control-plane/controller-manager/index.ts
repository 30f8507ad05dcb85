// The controllers of kube-controller-manager, each in a slot of its own.

export { controllers, lazyControllers } from './controllers.ts';
export { checkChoice, isChosen } from './controllers-flag.ts';
