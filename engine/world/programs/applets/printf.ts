// Implements printf format strings, for the `printf` command and for awk.
// Upstream: busybox, coreutils/printf.c.

const PART = /%([-+ 0]*)(\*|\d+)?(?:\.(\d+))?([sdiufgxXoceb%])/g;

export function unescaped(text: string): string {
  const letters: Readonly<Record<string, string>> = {
    n: '\n', t: '\t', r: '\r', a: '\x07', e: '\x1b', '\\': '\\', '"': '"',
  };
  return text.replace(/\\(0?[0-7]{1,3}|x[\da-fA-F]{1,2}|[ntrae\\"])/g,
    (_all, c: string) => letters[c] ?? String.fromCharCode(c.startsWith('x')
      ? parseInt(c.slice(1), 16) : parseInt(c, 8)));
}

/** Formats the values, reusing the format string until all of them are
 *  consumed. */
export function formatted(format: string, values: readonly string[]): string {
  const left = [...values];
  let text = '';
  do {
    const before = left.length;
    text += unescaped(format).replace(PART,
      (_all, flags: string, width = '0', precision = '', letter = '') => {
        if (letter === '%') return '%';
        const size = width === '*' ? Number(left.shift()) : Number(width);
        return padded(one(letter, precision, left.shift() ?? ''), flags, size);
      });
    if (left.length === before) break;
  } while (left.length > 0);
  return text;
}

function one(letter: string, precision: string, value: string): string {
  const number = Number(value) || 0;
  const whole = Math.trunc(number);
  switch (letter) {
    case 'd': case 'i': case 'u': return String(whole);
    case 'f': case 'e': return number.toFixed(Number(precision || 6));
    case 'g': return String(number);
    case 'x': return whole.toString(16);
    case 'X': return whole.toString(16).toUpperCase();
    case 'o': return whole.toString(8);
    case 'c': return value.slice(0, 1);
    case 'b': return unescaped(value);
    default: {
      return precision === '' ? value : value.slice(0, Number(precision));
    }
  }
}

function padded(text: string, flags: string, size: number): string {
  if (flags.includes('-')) return text.padEnd(size);
  if (!flags.includes('0')) return text.padStart(size);
  return text.startsWith('-')
    ? `-${text.slice(1).padStart(size - 1, '0')}` : text.padStart(size, '0');
}
