// What somebody typed cannot be meant: kubectl says so, and the API server of
// the paths in a definition's columns.

export class UsageError extends Error {
  override readonly name = 'UsageError';
}
