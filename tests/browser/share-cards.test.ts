// Tests share cards (og:image). Pages have them only if the build knows the
// course's public URL, so this test rebuilds the real course with one.
import { cardFaults } from './share-card-checks.ts';
import { ProjectCopy } from './project-copy.ts';
import { expect, long, test } from './setup.ts';

const ADDRESS = 'https://course.example/learn/it/';

long('every page names an existing card by its full address', async () => {
  test.slow();
  const project = new ProjectCopy();
  try {
    project.add('content');
    project.add('exercises');
    await project.build({ COURSE_URL: ADDRESS });
    expect(cardFaults(project.dist, ADDRESS)).toEqual([]);
  } finally {
    project.remove();
  }
});
