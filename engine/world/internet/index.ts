// Exports the component that simulates the network outside the cluster.

export { internet, INTERNET_ROUTES } from './internet.ts';
