// Collects the validation errors of a scheduler configuration, so that they can
// be reported together.
// Upstream: apimachinery/pkg/util/validation/field/errors.go. The messages
// match upstream's.

export class ErrorList {
  readonly #found: string[] = [];

  invalid(path: string, value: unknown, detail: string): void {
    this.#add(path, `Invalid value: ${JSON.stringify(value)}: ${detail}`);
  }

  duplicate(path: string, value: string): void {
    this.#add(path, `Duplicate value: ${JSON.stringify(value)}`);
  }

  required(path: string, detail = ''): void {
    this.#add(path, `Required value${detail === '' ? '' : `: ${detail}`}`);
  }

  forbidden(path: string, detail: string): void {
    this.#add(path, `Forbidden: ${detail}`);
  }

  /** Records an error unless `value` is one of `known`. */
  notAmong(path: string, value: unknown, known: readonly string[]): void {
    if (known.includes(value as string)) return;
    this.#add(path, `Unsupported value: ${JSON.stringify(value)}: supported `
      + `values: ${known.map((each) => JSON.stringify(each)).join(', ')}`);
  }

  /** Records an error if `value` is below `least` or above `most`. */
  outside(path: string, value: number, least: number, most = Infinity): void {
    if (value >= least && value <= most) return;
    const range = most === Infinity ? `[${least}, inf)` : `[${least}, ${most}]`;
    this.invalid(path, value, `not in valid range ${range}`);
  }

  /** Throws an Error if any errors were recorded. */
  raise(): void {
    const [first, ...others] = this.#found;
    if (first === undefined) return;
    throw new Error(others.length === 0
      ? first : `[${this.#found.join(', ')}]`);
  }

  #add(path: string, text: string): void {
    const line = `${path}: ${text}`;
    if (!this.#found.includes(line)) this.#found.push(line);
  }
}
