// Parses a stream of concatenated JSON values, such as the output of jq.
// Upstream: encoding/json Decoder. The values match kubectl's.

import { wellFormed } from '../../machinery/base/well-formed-string.ts';
import { YamlProblem } from './yaml-reader.ts';

/** Matches the \u escape of a UTF-16 surrogate, which may lack the other half
 *  of its pair. */
const HALF = /\\u[dD][89a-fA-F]/;

/** Parses concatenated JSON values. Returns undefined if the input is not JSON,
 *  in which case it may still be YAML. */
export function splitJson(
  text: string,
  depthMax: number,
): readonly unknown[] | undefined {
  const values: unknown[] = [];
  let start = 0;
  let depth = 0;
  // The closing quote is optional. Otherwise a string that never ends would be
  // scanned again from each quote inside it, which takes quadratic time.
  const marks = /"(?:[^"\\]|\\.)*"?|[{}[\]]/g;
  for (let found = marks.exec(text); found !== null; found = marks.exec(text)) {
    const [mark] = found;
    if (mark.startsWith('"')) continue;
    depth += mark === '{' || mark === '[' ? 1 : -1;
    if (depth > depthMax) {
      throw new YamlProblem(`exceeded max depth of ${depthMax}`);
    }
    if (depth > 0) continue;
    const value = parsed(text.slice(start, marks.lastIndex));
    if (value === undefined) return undefined;
    values.push(value);
    start = marks.lastIndex;
  }
  return text.slice(start).trim() === '' ? values : undefined;
}

function parsed(text: string): unknown {
  try {
    if (!HALF.test(text)) return JSON.parse(text);
    return JSON.parse(text, (_, value: unknown) =>
      (typeof value === 'string' ? wellFormed(value) : value));
  } catch {
    return undefined;
  }
}
