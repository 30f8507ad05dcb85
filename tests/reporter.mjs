// Reporter for tests/batch.mjs. It prints failures in full, and writes the
// counts, the failures and each file's time as JSON to CLUSTERWRIGHT_REPORT.
import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { inspect } from 'node:util';

const HOME = process.cwd();

/** The error's text and where our own code was. */
function stackOf(error) {
  const lines = (error.stack ?? String(error)).split('\n');
  return lines.filter((line) => !/^\s+at .*\(?node:/.test(line)).join('\n');
}

/** Finds the error that a test threw, without the runner's own around it. */
function thrownIn({ error }) {
  return error?.cause ?? error;
}

/** A suite at the top level is a file, and is named by its path. */
function placeOf({ name, file, line, nesting, details }) {
  return nesting === 0 && details.type === 'suite'
    ? { place: name }
    : { place: `${relative(HOME, file ?? '')}:${line}`, name };
}

function failureText(data) {
  const { place, name = 'outside of its tests' } = placeOf(data);
  const cause = thrownIn(data.details);
  const text = cause instanceof Error ? stackOf(cause) : inspect(cause);
  const indented = text.split('\n').map((part) => `    ${part}`).join('\n');
  return `  failed: ${name} (${place})\n${indented}\n`;
}

/** Failure as `npm test` lists it at its end. */
function failureOf(data) {
  const cause = thrownIn(data.details);
  const error = cause instanceof Error ? cause.message : String(cause);
  return { ...placeOf(data), error };
}

/** Leaves out suites, which only repeat what their tests said, and tests that
 *  are still to do, which may fail. */
function isOwnFailure({ details, todo }) {
  return details.error?.failureType !== 'subtestsFailed' && todo === undefined;
}

function writeReport(counts, failures, timings) {
  const path = process.env.CLUSTERWRIGHT_REPORT;
  if (path === undefined) return;
  writeFileSync(path, JSON.stringify({
    passed: counts.passed,
    // Node's counts leave out a file that fails to load or to clean up.
    failed: Math.max(counts.failed + counts.cancelled, failures.length),
    skipped: counts.skipped + counts.todo,
    failures,
    timings,
  }));
}

export default async function* report(events) {
  const failures = [];
  const timings = [];
  for await (const { type, data } of events) {
    if (type === 'test:diagnostic' && /^\w*Error\b/.test(data.message)) {
      // Node caught this error after the test that caused it had ended.
      failures.push({ error: data.message });
      yield `${data.message}\n`;
    }
    if (type === 'test:fail' && isOwnFailure(data)) {
      failures.push(failureOf(data));
      yield failureText(data);
    }
    if ((type === 'test:pass' || type === 'test:fail') && data.nesting === 0) {
      timings.push({ name: data.name, ms: data.details.duration_ms });
    }
    if (type === 'test:summary') writeReport(data.counts, failures, timings);
  }
}
