// The error for invalid user input. kubectl prints this error. It is also
// thrown in the API server for a bad JSONPath in a CustomResourceDefinition's
// printer columns.

export class UsageError extends Error {
  override readonly name = 'UsageError';
}
