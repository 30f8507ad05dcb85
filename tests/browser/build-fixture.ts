// Builds the fixture course for `playwright test --project fixture`.
//   node tests/browser/build-fixture.ts
import { cpSync, rmSync } from 'node:fs';
import { fixtureProject } from './fixture-course.ts';
import { FIXTURE_BUILD } from './build-paths.ts';

// Delete the previous build first, so that tests cannot run against it if this
// build fails.
rmSync(FIXTURE_BUILD, { recursive: true, force: true });
const project = fixtureProject();
try {
  await project.build();
  cpSync(project.dist, FIXTURE_BUILD, { recursive: true });
  process.stdout.write(`Built the fixture course in ${FIXTURE_BUILD}\n`);
} finally {
  project.remove();
}
