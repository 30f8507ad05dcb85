/** Copies an object without some of its optional fields. */
export function without<T extends object>(
  value: T, ...names: readonly (keyof T)[]
): T {
  const rest = { ...value };
  for (const name of names) delete rest[name];
  return rest;
}
