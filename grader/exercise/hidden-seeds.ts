// Apart from seeds.ts, which imports the engine. The exercise schema needs this
// pattern, and the site's build would transform the whole engine to load it.

/** How a scenario asks for derived seeds: 'h2' for two of them. */
export const HIDDEN = /^h([1-8])$/;
