// The cloud providers that a cluster can run on, by name.
// Upstream: RegisterCloudProvider of cloud-provider/plugins.go.

import { cumulus } from './cumulus.ts';
import { stratus } from './stratus.ts';

export const PROVIDERS = { cumulus, stratus } as const;

export type ProviderName = keyof typeof PROVIDERS;
