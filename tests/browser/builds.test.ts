// A mistake in a lesson gets a clear message, from the dev server and from the
// build.
import { spawn } from 'node:child_process';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { FIXTURE_SOURCES } from './build-paths.ts';
import { ProjectCopy } from './project-copy.ts';
import { expect, long, SLOW } from './setup.ts';

interface Lesson {
  readonly head?: string;
  readonly needs?: string;
  readonly body?: string;
}

/** The wrong thing, the lesson that has it, and what is said. */
const WRONG: readonly (readonly [string, Lesson, RegExp])[] = [
  ['an exercise that is not there', {
    body: '<Exercise slug="nowhere" />',
  }, /there is no such exercise/],
  ['a region that is not there', {
    body: '<Snippet of="engine/index.ts#nowhere" />',
  }, /has no "\/\/ #region nowhere"/],
  ['a golden that is not there', {
    body: '<Timeline of="nowhere" lookAt="it" />',
  }, /there is no golden/],
  ['a recording that is not there', {
    body: '<Timeline real="nowhere" lookAt="it" />',
  }, /there is no recording/],
];
/** With these, no page of the course can be shown. */
const UNKNOWN_KEY = [
  'an unknown key', { head: 'colour: red' }, /colour/,
] as const;
const NO_LESSON = [
  'a need that is no lesson', { needs: 'magic' }, /needs: there is no "magic"/,
] as const;

class Course extends ProjectCopy {
  readonly #folder = join(this.root, 'content', '00-part');

  constructor() {
    super();
    // The home page needs a few terms.
    this.add(`${FIXTURE_SOURCES}/content/glossary`, 'content/glossary');
    mkdirSync(this.#folder, { recursive: true });
    writeFileSync(join(this.root, 'content', 'parts.yaml'),
      '- { id: 00-part, title: Part }\n');
  }

  write(
    number: number, { head = '', needs = '', body = 'Text.' }: Lesson,
  ): void {
    // Renamed into place, so that the server never reads half a file.
    const draft = join(this.root, 'draft');
    writeFileSync(draft, [
      '---', `number: ${number}`, 'title: A lesson', 'question: Who?',
      'minutes: 1', `needs: [${needs}]`, 'leads: []', 'terms: []', head, '---',
      '', body, '',
    ].join('\n'));
    renameSync(draft, join(this.#folder, `lesson-${number}.mdx`));
  }
}

/** What building a course of one lesson says; nothing if it succeeds. */
async function refusalOf(lesson: Lesson): Promise<string> {
  const course = new Course();
  course.write(1, lesson);
  const said = await course.build().then(() => '', String);
  course.remove();
  return said;
}

/** The course as its author looks at it. */
class Shown {
  /** All that the server has said. */
  said = '';
  readonly #server;
  #url = '';

  constructor({ root, env }: Course) {
    const script = resolve('tests/browser/dev-server.mjs');
    this.#server = spawn(process.execPath, [script], { cwd: root, env });
    for (const stream of [this.#server.stdout, this.#server.stderr]) {
      stream.on('data', (data: Buffer) => {
        this.said += data.toString('utf8');
      });
    }
  }

  async ready(): Promise<void> {
    const address = /http:\/\/127\.0\.0\.1:\d+\//;
    await expect.poll(() => this.said, SLOW).toMatch(address);
    this.#url = address.exec(this.said)![0];
  }

  async text(path: string): Promise<string> {
    return (await fetch(this.#url + path)).text();
  }

  async end(): Promise<void> {
    const ended = new Promise((done) => this.#server.once('exit', done));
    this.#server.kill();
    await ended;
  }
}

long('who looks at a wrong lesson is told what is wrong', async () => {
  const course = new Course();
  course.write(1, {});
  for (const [index, [, lesson]] of WRONG.entries()) {
    course.write(index + 2, lesson);
  }
  const shown = new Shown(course);
  try {
    await shown.ready();
    const first = await shown.text('course/lesson-1/');
    expect(first, shown.said).toContain('Text.');
    expect(await shown.text('exercises/')).toContain('</html>');
    expect(shown.said).not.toContain('[ERROR]');
    for (const [index, [what, , words]] of WRONG.entries()) {
      await shown.text(`course/lesson-${index + 2}/`);
      await expect.poll(() => shown.said, what).toMatch(words);
    }
    // Each mistake is a new file, because the server's watcher can miss a
    // change to a file that has only just appeared.
    for (const [number, [what, lesson, words]] of [
      [8, UNKNOWN_KEY], [9, NO_LESSON],
    ] as const) {
      course.write(number, lesson);
      await expect.poll(async () => {
        await shown.text('course/lesson-1/');
        return shown.said;
      }, { message: what, ...SLOW }).toMatch(words);
    }
  } finally {
    await shown.end();
    course.remove();
  }
});

for (const [what, lesson, words] of [UNKNOWN_KEY, NO_LESSON, ...WRONG]) {
  long(`a build refuses ${what}`, async () => {
    expect(await refusalOf(lesson)).toMatch(words);
  });
}

long('builds a course of one lesson', async () => {
  expect(await refusalOf({})).toBe('');
});
