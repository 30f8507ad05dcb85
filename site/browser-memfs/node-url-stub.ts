// A replacement for node:url that exports the browser's URL class.

const { URL: Own } = globalThis;
export { Own as URL };
