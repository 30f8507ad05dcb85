// Prints KYAML, a subset of YAML that always uses braces and quotes, so that
// every parser reads it the same way.
// Upstream: sigs.k8s.io/yaml/kyaml. The output matches kubectl's.

type Fields = Readonly<Record<string, unknown>>;

/** A key may be left unquoted if it matches the PLAIN pattern and does not
 *  match MISREAD. No YAML parser mistakes such a key for a number, date or
 *  boolean. */
const PLAIN = /^[\p{L}_](?:[\p{L}\p{N}_./-]*[\p{L}\p{N}_])?$/u;
const MISREAD = /^(y|n|t|f|yes|no|on|off|true|false|null|nan|inf|infinity)$/i;

export function kyaml(value: unknown): string {
  return `---\n${write(value, '')}\n`;
}

function write(value: unknown, indent: string): string {
  const inner = `${indent}  `;
  if (typeof value === 'string') return quoted(value, inner);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return list(value, indent);
  const fields = value as Fields;
  const lines = Object.keys(fields).sort().map((name) => {
    const isPlain = PLAIN.test(name) && !MISREAD.test(name);
    const key = isPlain ? name : JSON.stringify(name);
    return `${inner}${key}: ${write(fields[name], inner)},\n`;
  });
  return lines.length === 0 ? '{}' : `{\n${lines.join('')}${indent}}`;
}

/** Formats a list. If the items are maps or lists, the first one starts on the
 *  same line as the opening bracket. */
function list(items: readonly unknown[], indent: string): string {
  if (items.every((item) => typeof item === 'object' && item !== null)) {
    return `[${items.map((item) => write(item, indent)).join(', ')}]`;
  }
  const inner = `${indent}  `;
  const lines = items.map((item) => `${inner}${write(item, inner)},\n`);
  return `[\n${lines.join('')}${indent}]`;
}

/** Quotes a string. A multiline string is written line by line, with a
 *  backslash ending each line. */
function quoted(text: string, indent: string): string {
  const escaped = (line: string): string =>
    JSON.stringify(line).slice(1, -1).replaceAll('\\t', '\t');
  const lines = text.split('\n');
  if (lines.length === 1) return `"${escaped(text)}"`;
  const last = lines.pop()!;
  const start = (line: string): string =>
    `${indent}${/^\s/.test(line) ? '\\' : ' '}${escaped(line)}`;
  const whole = lines.map((line) => `${start(line)}\\n\\\n`).join('');
  const rest = last === '' ? '' : `${start(last)}\\\n`;
  return `"\\\n${whole}${rest}${indent}"`;
}
