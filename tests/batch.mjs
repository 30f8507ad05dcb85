// Runs several test files in one process, one after the other:
//
//   node --test-reporter=./tests/reporter.mjs tests/batch.mjs FILE...
//
// `node --test` would start a process for each file, and loading and warming up
// the engine takes longer than most files' tests. Here each file becomes a
// suite, so its top-level hooks still apply only to its own tests.
import { describe } from 'node:test';
import { pathToFileURL } from 'node:url';

/** Stops a test file that hangs. No file should come close to this limit. */
const FILE_TIMEOUT_MS
  = process.env.CLUSTERWRIGHT_LONG === '1' ? Infinity : 1_200_000;
const PATIENCE_MS = Number(process.env.CLUSTERWRIGHT_PATIENCE_MS ?? 60_000);

/** Exits with an error if something keeps the process alive after the tests
 *  have finished. Otherwise it would hang forever. */
function failIfStillAlive() {
  process.stderr.write('Error: the tests are over, but the process is kept '
    + `alive by ${process.getActiveResourcesInfo().join(', ')}.\n`);
  process.exit(1);
}

// A test may change the working directory, so resolve all paths first.
const files = process.argv.splice(2).map((file) => [file, pathToFileURL(file)]);
for (const [file, url] of files) {
  // If the process crashes, only this line shows which file was running.
  process.stdout.write(`running ${file}\n`);
  await describe(file, { timeout: FILE_TIMEOUT_MS }, async () => {
    await import(url);
  });
}
setTimeout(failIfStillAlive, PATIENCE_MS).unref();
