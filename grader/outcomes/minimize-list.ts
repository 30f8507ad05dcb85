// Minimizes a list by removing halves, then smaller chunks, then single items.

/** Removes items from a list as long as `holds` is true for the remainder. */
export async function fewest<T>(
  items: readonly T[], holds: (fewer: readonly T[]) => Promise<boolean>,
): Promise<readonly T[]> {
  let left = items;
  for (let size = Math.ceil(left.length / 2); size > 0;
    size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let at = left.length - size; at >= 0; at -= size) {
      const fewer = left.toSpliced(at, size);
      if (await holds(fewer)) left = fewer;
    }
  }
  return left;
}
