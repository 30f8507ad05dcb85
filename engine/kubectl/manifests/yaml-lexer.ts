// Tokenizes YAML. As in kubectl's parser, the continuation lines of a quoted
// string may start in any column.
// Upstream: yaml_parser_scan_flow_scalar of go.yaml.in/yaml/v2. The npm `yaml`
// package follows the spec and requires such lines to be indented past their
// key, so this file patches its lexer to ignore that indentation.

import { Lexer } from 'yaml';

/** Private members of the `yaml` package's lexer. Its version is pinned. */
interface Steps {
  /** The minimum indentation of a scalar's continuation lines. */
  indentNext: number;
  parseQuotedScalar: () => Generator<string, unknown>;
}

export function tokensOf(text: string): Iterable<string> {
  const lexer = new Lexer();
  const steps = lexer as unknown as Steps;
  const parse = steps.parseQuotedScalar;
  steps.parseQuotedScalar = function* quoted() {
    const before = steps.indentNext;
    steps.indentNext = 0;
    const next = yield* parse.call(lexer);
    steps.indentNext = before;
    return next;
  };
  return lexer.lex(text);
}
