// Aligns `kubectl describe` output in columns: names on the left, values on the
// right.
// Upstream: Go's text/tabwriter as pkg/describe sets it up. The spacing matches
// kubectl's.

const GAP = 2;

/** Collects rows of cells and aligns them in columns. As in Go's tabwriter, a
 *  column spans consecutive rows, and the last cell of a row is not part of any
 *  column. */
export class TabWriter {
  readonly #done: string[] = [];
  #rows: (readonly string[])[] = [];

  /** Adds a row, indented by two spaces per level. As upstream, a newline
   *  inside a cell starts a new row, and a tab starts a new cell. */
  line(level: number, ...cells: readonly unknown[]): void {
    const text = `${'  '.repeat(level)}${cells.join('\t')}`;
    this.#rows.push(...text.split('\n').map((line) => line.split('\t')));
  }

  /** Adds a row such as 'Name: web'. */
  field(name: string, value: unknown, level = 0): void {
    this.line(level, `${name}:`, value);
  }

  /** Adds a field with one value per line, or `<none>` if there are none. */
  list(name: string, values: readonly string[], level = 0): void {
    const [first = '<none>', ...rest] = values;
    this.field(name, first, level);
    for (const value of rest) this.line(0, '', value);
  }

  /** Adds a table: the header, a row of dashes, and the rows. Pass `rules` if
   *  the dashes differ in length from the headings. */
  table(
    level: number,
    head: readonly string[],
    rows: readonly (readonly unknown[])[],
    rules: readonly string[] = head.map((word) => word.replace(/./g, '-')),
  ): void {
    for (const row of [head, rules, ...rows]) this.line(level, ...row);
  }

  /** Flushes the rows so far. Later rows are aligned independently. */
  cut(): void {
    this.#done.push(...aligned(this.#rows));
    this.#rows = [];
  }

  /** Returns the rows tab-separated, for output that upstream does not
   *  align. */
  tabbed(): readonly string[] {
    return this.#rows.map((row) => row.join('\t'));
  }

  lines(): readonly string[] {
    this.cut();
    return this.#done;
  }
}

/** Pads cells into columns. A row's last cell does not affect column widths. */
function aligned(rows: readonly (readonly string[])[]): string[] {
  const texts = rows.map(() => '');
  const columns = Math.max(0, ...rows.map(({ length }) => length));
  for (let column = 0; column < columns; column += 1) {
    const isIn = (row: number): boolean =>
      (rows[row]?.length ?? 0) - 1 > column;
    for (let from = 0; from < rows.length;) {
      let to = from;
      let width = 0;
      for (; isIn(to); to += 1) {
        width = Math.max(width, lengthOf(rows[to]![column]!) + GAP);
      }
      for (let row = from; row < to; row += 1) {
        const cell = rows[row]![column]!;
        texts[row] += cell + ' '.repeat(width - lengthOf(cell));
      }
      const last = rows[to];
      if (last?.length === column + 1) texts[to] += last[column]!;
      from = to + 1;
    }
  }
  return texts;
}

/** Counts characters, not UTF-16 units. */
function lengthOf(text: string): number {
  return [...text].length;
}
