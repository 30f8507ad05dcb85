// A minimal perl that can run the Kubernetes Job tutorial: it prints strings
// and digits of pi.
// Upstream: perl, and Math::BigFloat for bpi. This version has no variables or
// files. A program with unsupported code exits with an explanation.

import type { Process } from '../../../kernel/process.ts';
import type { Command } from '../shell/commands.ts';

/** Perl's exit status for a program that dies. */
const DIED = 255;
const DIGITS_MAX = 10_000;
/** Sets how long the simulated perl takes to compute pi: n digits take n² / 400
 *  ms, so 2,000 digits take ten seconds. */
const SQUARE_PER_MS = 400;

class Death extends Error {}

export const perl: Command = function* (shell, args, streams): Process<number> {
  const { program, end, modules } = given(args);
  try {
    for (const text of program.split(/;(?=(?:[^'"]|'[^']*'|"[^"]*")*$)/)) {
      const { verb, values } = statementIn(text);
      if (verb === 'exit') return Number(values[0] ?? 0);
      if (verb === 'sleep') yield shell.task.sleep(Number(values[0]) * 1_000);
      if (verb !== 'print') continue;
      for (const value of values) {
        if (typeof value === 'string') {
          streams.out(value);
          continue;
        }
        checkDigits(value.digits, modules);
        yield shell.task.sleep(value.digits * value.digits / SQUARE_PER_MS);
        streams.out(pi(value.digits));
      }
      streams.out(end);
    }
  } catch (error) {
    if (!(error instanceof Death)) throw error;
    streams.error(`${error.message}\n`);
    return DIED;
  }
  return 0;
};

function checkDigits(digits: number, modules: readonly string[]): void {
  if (!modules.some((name) => /^big\w+=.*\bbpi\b/.test(name))) {
    throw new Death('Undefined subroutine &main::bpi called at -e line 1.');
  }
  if (digits <= DIGITS_MAX) return;
  throw new Death(`this perl knows at most ${DIGITS_MAX} digits of pi`);
}

interface Given {
  /** The program passed with -e, or '' if there is none. */
  readonly program: string;
  /** The line ending that -l appends to each print, or ''. */
  readonly end: string;
  /** The modules loaded with -M, such as 'bignum=bpi'. */
  readonly modules: readonly string[];
}

function given(args: readonly string[]): Given {
  const modules: string[] = [];
  let end = '';
  for (const [i, arg] of args.entries()) {
    if (/^-[Mm]/.test(arg)) {
      modules.push(arg.slice(2));
      continue;
    }
    if (/^-\w*l/.test(arg)) end = '\n';
    if (!/^-\w*[eE]$/.test(arg)) continue;
    return { program: args[i + 1] ?? '', end, modules };
  }
  return { program: '', end, modules };
}

interface Statement {
  /** 'print', 'sleep' or 'exit', or '' for an empty statement. */
  readonly verb: string;
  readonly values: readonly (string | { readonly digits: number })[];
}

/** Parses a statement: a verb followed by strings, numbers and bpi(DIGITS)
 *  calls, separated by commas or dots. */
function statementIn(text: string): Statement {
  const [, verb = ''] = /^\s*(print|sleep|exit|)/.exec(text)!;
  const rest = text.trim().slice(verb.length);
  const values: Statement['values'][number][] = [];
  const one = /\s*(?:bpi\((\d+)\)|'([^']*)'|"([^"$@]*)"|(\d+))\s*(?:[.,]|$)/y;
  while (one.lastIndex < rest.length) {
    const found = verb === '' ? null : one.exec(rest);
    if (found === null) {
      throw new Death('this perl knows print, sleep, exit and bpi, and not: '
        + text.trim());
    }
    const [, digits, plain, quoted, amount = ''] = found;
    values.push(digits === undefined
      ? plain ?? quoted?.replaceAll('\\n', '\n') ?? amount
      : { digits: Number(digits) });
  }
  return { verb, values };
}

/** Extra digits used while computing pi, to absorb the truncation error of each
 *  step. */
const GUARD = 10;

/** Returns pi rounded to `digits` significant digits (3.14159 has six), using
 *  Machin's formula with integer arithmetic. */
export function pi(digits: number): string {
  const unit = BigInt(`1${'0'.repeat(digits + GUARD)}`);
  const times = 16n * arctan(5n, unit) - 4n * arctan(239n, unit);
  const dropped = BigInt(`1${'0'.repeat(GUARD + 1)}`);
  const text = String((times + dropped / 2n) / dropped);
  return digits > 1 ? `${text[0]}.${text.slice(1)}` : text;
}

/** Computes arctan(1 / x) in fixed point, scaled by `unit`. */
function arctan(x: bigint, unit: bigint): bigint {
  let power = unit / x;
  let sum = power;
  for (let n = 3n, sign = -1n; power !== 0n; n += 2n, sign = -sign) {
    power /= x * x;
    sum += sign * (power / n);
  }
  return sum;
}
