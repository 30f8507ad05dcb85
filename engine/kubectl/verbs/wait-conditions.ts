// Parses the conditions of `kubectl wait --for`.
// Upstream: kubectl/pkg/cmd/wait/{condition,json}.go. The behavior matches
// kubectl's.

import type { ApiObject } from '../../machinery/api/meta.ts';
import { UsageError } from '../errors.ts';
import { goText } from '../go-format.ts';
import { findAll, relaxedPath } from '../templates/index.ts';

export interface Condition {
  readonly kind: 'create' | 'delete' | 'object';
  readonly isMet: (object: ApiObject) => boolean;
}

export function conditionsOf(texts: readonly string[]): readonly Condition[] {
  return texts.map((text) => {
    const kind = text.toLowerCase();
    if (kind === 'create' || kind === 'delete') {
      return { kind, isMet: () => kind === 'create' };
    }
    const [, form, rest = '']
      = /^(condition|jsonpath)=([^]*)$/.exec(text) ?? [];
    if (form === undefined) {
      throw new UsageError(`unrecognized condition: ${JSON.stringify(text)}`);
    }
    const isMet = form === 'condition' ? hasCondition(rest) : hasValue(rest);
    return { kind: 'object', isMet };
  });
}

interface Conditioned {
  readonly metadata: { readonly generation?: number };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly observedGeneration?: number;
    }[];
  };
}

/** Builds the test for 'Ready' or 'Ready=False'. A condition observed for an
 *  older generation does not count. */
function hasCondition(text: string): Condition['isMet'] {
  const [name = '', ...values] = text.toLowerCase().split('=');
  const value = values.length === 0 ? 'true' : values.join('=');
  return (object) => {
    const { metadata: { generation = 0 }, status = {} } = object as Conditioned;
    const found = status.conditions
      ?.find(({ type }) => type.toLowerCase() === name);
    const observed = found?.observedGeneration ?? status.observedGeneration;
    if (observed !== undefined && observed < generation) return false;
    return found?.status.toLowerCase() === value;
  };
}

/** Builds the test for '{.status.phase}=Running'. A bare path matches any
 *  value. */
function hasValue(text: string): Condition['isMet'] {
  // Split at a single '=', not at the '==' of a JSONPath filter.
  const [path = '', value, ...more] = text.split(/(?<!=)=(?!=)/);
  if (more.length > 0) {
    const example = "--for=jsonpath='{.status.readyReplicas}'";
    throw new UsageError(`jsonpath wait format must be ${example}=3 or ${
      example}`);
  }
  const wanted = value?.replace(/^['"]+|['"]+$/g, '');
  if (wanted === '') {
    throw new UsageError('jsonpath wait has to have a value after equal sign, '
      + "like --for=jsonpath='{.status.readyReplicas}'=3");
  }
  if (path === '') throw new UsageError('jsonpath expression cannot be empty');
  const parts = relaxedPath(path);
  return (object) => {
    const [first = [], ...others] = findAll(parts, object);
    if (first.length === 0) return false;
    if (others.length > 0 || first.length > 1) {
      throw new UsageError('given jsonpath expression matches more than one '
        + (others.length > 0 ? 'list' : 'value'));
    }
    if (wanted === undefined) return true;
    if (typeof first[0] === 'object' && first[0] !== null) {
      throw new UsageError('jsonpath leads to a nested object or list which is '
        + 'not supported');
    }
    return goText(first[0]).trim() === wanted.trim();
  };
}
