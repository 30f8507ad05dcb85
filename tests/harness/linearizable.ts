// Checks whether a history of operations on one register is linearizable: each
// operation must appear to take effect at one instant between its call and its
// response. Uses Wing and Gong's search with Lowe's memoization.

export interface Operation {
  readonly calledAt: number;
  /** The time of the response, or Infinity if none arrived. Such an operation
   *  may take effect at any later time, or never. */
  readonly answeredAt: number;
  /** Returns the register's new value, or undefined if the observed response is
   *  impossible for `value`. */
  readonly step: (value: number) => number | undefined;
}

/** Whether the history is linearizable, for a register whose initial value is
 *  0. */
export function isLinearizable(history: readonly Operation[]): boolean {
  const all = [...history].sort((a, b) => a.calledAt - b.calledAt);
  const tried = new Set<string>();
  const search = (left: readonly number[], value: number): boolean => {
    const due = Math.min(...left.map((i) => all[i]!.answeredAt));
    if (due === Infinity) return true;
    const possible = left.filter((i) => all[i]!.calledAt <= due);
    const state = `${value} ${left.length} ${possible.join()}`;
    if (tried.has(state)) return false;
    tried.add(state);
    return possible.some((i) => {
      const after = all[i]!.step(value);
      const isIdle = after === value && all[i]!.answeredAt === Infinity;
      return after !== undefined && !isIdle
        && search(left.filter((other) => other !== i), after);
    });
  };
  return search([...all.keys()], 0);
}
