// The fields of the ObjectReference type, in the notation that schema.ts
// describes.
// Upstream: api/core/v1 types.go. The fields match upstream's.

export const REFERENCE_TYPES = `
ObjectReference: kind string, namespace string, name string, uid string,
  apiVersion string, resourceVersion string, fieldPath string
`;
