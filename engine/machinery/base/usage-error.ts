// The error for invalid user input. kubectl prints it, and the API server gets
// it for a bad JSONPath in a CustomResourceDefinition's printer columns.

export class UsageError extends Error {
  override readonly name = 'UsageError';
}
