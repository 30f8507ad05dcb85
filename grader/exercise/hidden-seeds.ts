// The pattern with which a scenario asks for hidden seeds. It is kept out of
// seeds.ts, because that file imports the engine. The exercise schema needs the
// pattern, and the site build would otherwise compile the whole engine to load
// it.

/** Matches a scenario's request for hidden seeds: 'h2' means two of them. */
export const HIDDEN = /^h([1-8])$/;
