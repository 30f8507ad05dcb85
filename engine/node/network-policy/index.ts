// Exports the network plugin's agent, which enforces NetworkPolicies on a node.

export { networkPolicyAgent } from './agent.ts';
