// Parses a selector string such as 'app=web,tier in (a,b)' into a
// LabelSelector.
// Upstream: apimachinery/pkg/apis/meta/v1 ParseToLabelSelector. The behavior
// matches kubectl's.

import type { LabelSelector } from '../machinery/api/meta.ts';
import { parseRequirements, SelectorProblem }
  from '../machinery/api/selector-parser.ts';
import type { Requirement } from '../machinery/api/selector-parser.ts';
import { UsageError } from './errors.ts';

const OPERATORS: Readonly<Partial<Record<Requirement['operator'], string>>> = {
  '!': 'DoesNotExist', '!=': 'NotIn', exists: 'Exists', in: 'In',
  notin: 'NotIn',
};

export function labelSelectorOf(text: string): LabelSelector {
  const matchLabels: Record<string, string> = {};
  const matchExpressions: object[] = [];
  for (const { key, operator, values } of requirementsIn(text)) {
    if (operator === '=') matchLabels[key] = values[0]!;
    else {
      const word = OPERATORS[operator];
      if (word === undefined) {
        throw new UsageError(
          `"${operator}" isn't supported in label selectors`,
        );
      }
      matchExpressions.push({
        key, operator: word, ...(values.length > 0 && { values }),
      });
    }
  }
  return {
    ...(matchExpressions.length > 0 && { matchExpressions }),
    ...(Object.keys(matchLabels).length > 0 && { matchLabels }),
  } as LabelSelector;
}

function requirementsIn(text: string): readonly Requirement[] {
  try {
    return parseRequirements(text);
  } catch (error) {
    if (!(error instanceof SelectorProblem)) throw error;
    throw new UsageError(`couldn't parse the selector string "${text}": ${
      error.message}`);
  }
}
