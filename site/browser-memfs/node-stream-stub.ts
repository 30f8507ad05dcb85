// A stub for node:stream, which memfs imports but simulated disks never use.
// These are functions because memfs calls them without `new`.

export function Readable(): void {}
export function Writable(): void {}
