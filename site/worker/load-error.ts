/** The error message of a web worker whose scripts failed to load. */
export const NOT_LOADED = 'a file of this worker did not arrive';
