// The entry point of the cloud-controller-manager, whose controllers call a
// cloud provider.

export { cloudLoops } from './controllers.ts';
