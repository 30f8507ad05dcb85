// A temporary copy of the site's sources, in which a test can build a course.
// Two builds in one project would overwrite each other's list of lessons,
// because Astro always keeps its state in .astro/ at the root. A copy starts
// with empty caches, and bundles only the lessons and exercises that are added
// to it.
import { execFile } from 'node:child_process';
import {
  cpSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** Everything that a build reads, except content/ and exercises/. */
const SOURCES = [
  'astro.config.mjs', 'package.json', 'tsconfig.json', 'cli', 'engine',
  'examples', 'exercises/tsconfig.json', 'grader', 'recordings', 'site',
  'tests/timelines',
];
const SCOPE = '@clusterwright';
const ASTRO = resolve('node_modules/astro/bin/astro.mjs');

export class ProjectCopy {
  readonly root = realpathSync(mkdtempSync(join(tmpdir(), 'clusterwright-')));
  readonly dist = join(this.root, 'dist');
  /** The environment, without the COURSE_ variables that configure the real
   *  course's build. */
  readonly env = Object.fromEntries(Object.entries(process.env)
    .filter(([name]) => !name.startsWith('COURSE_')));

  constructor() {
    for (const path of SOURCES) this.add(path);
    this.#linkPackages();
  }

  /** Links the packages one by one, to leave out the caches (.astro, .cache,
   *  .vite). Our own packages must resolve to the copy, or the build would
   *  bundle two engines that do not recognize each other's errors. */
  #linkPackages(): void {
    const modules = join(this.root, 'node_modules');
    mkdirSync(join(modules, SCOPE), { recursive: true });
    for (const name of readdirSync('node_modules')) {
      if (name.startsWith('.') || name === SCOPE) continue;
      const target = resolve('node_modules', name);
      symlinkSync(target, join(modules, name), 'junction');
    }
    for (const name of readdirSync(join('node_modules', SCOPE))) {
      const target = join(this.root, name);
      symlinkSync(target, join(modules, SCOPE, name), 'junction');
    }
  }

  /** Copies a file or folder of the repository. */
  add(path: string, to = path): void {
    cpSync(path, join(this.root, to), { recursive: true });
  }

  /** Builds into `dist`. Rejects with Astro's output if the build fails. */
  build(env = {}): Promise<void> {
    const options = { cwd: this.root, env: { ...this.env, ...env } };
    return new Promise((done, fail) => {
      execFile(process.execPath, [ASTRO, 'build'], options, (error, ...out) => {
        if (error === null) done();
        else fail(new Error(out.join('')));
      });
    });
  }

  remove(): void {
    rmSync(this.root, { recursive: true });
  }
}
