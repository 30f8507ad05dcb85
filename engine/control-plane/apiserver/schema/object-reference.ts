// The struct definition of ObjectReference, in the notation that schema.ts
// describes.
// Upstream: api/core/v1 types.go. Same fields.

export const REFERENCE_TYPES = `
ObjectReference: kind string, namespace string, name string, uid string,
  apiVersion string, resourceVersion string, fieldPath string
`;
