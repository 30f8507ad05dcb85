// The cloud providers that a cluster can run on, by name.
// Upstream: RegisterCloudProvider of cloud-provider/plugins.go.

import { cumulus } from './cumulus-provider.ts';
import { stratus } from './stratus-provider.ts';

export const PROVIDERS = { cumulus, stratus } as const;

export type ProviderName = keyof typeof PROVIDERS;
