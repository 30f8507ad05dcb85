// Pages name share cards only if the build knows the course's address, so this
// test builds the real course once more, with an address.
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
