// Kept separate from seeds.ts, which imports the engine. The exercise schema
// needs this pattern, and the site build would otherwise compile the whole
// engine to load it.

/** Matches a scenario's request for hidden seeds: 'h2' means two of them. */
export const HIDDEN = /^h([1-8])$/;
