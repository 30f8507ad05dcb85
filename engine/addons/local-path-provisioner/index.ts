// Exports the local-path-provisioner component.

export { localPathProvisioner } from './provisioner.ts';
