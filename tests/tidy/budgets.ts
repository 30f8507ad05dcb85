// Byte budgets, as promised in package.json under "budgets": gzip, level 9,
// of the bundle, made and minified as the site's are.
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { rolldown } from 'rolldown';
import { memoryLater } from '../../site/browser-memfs/vite-plugins.ts';
import { ROOT } from './tree.ts';
import type { Finding } from './tree.ts';

const ENTRY = 'engine/index.ts';

/** The kubectl verbs that a page loads only when one of them is typed. */
const LAZY_VERBS = /\/kubectl\/verbs\/index\.ts$/;

export interface Size {
  readonly name: string;
  readonly bytes: number;
}

/** What is there at once, and what is loaded when it is asked for. */
interface Bytes {
  readonly first: number;
  readonly later: number;
}

async function bytesWithout(parts: readonly RegExp[]): Promise<Bytes> {
  const bundle = await rolldown({
    input: join(ROOT, ENTRY),
    platform: 'neutral',
    logLevel: 'silent',
    plugins: [memoryLater()],
    resolve: { mainFields: ['browser', 'module', 'main'] },
    external: (id, _importer, isResolved) => !isResolved
      && id.startsWith('.') && parts.some((part) => part.test(id)),
  });
  const { output } = await bundle.generate({ format: 'esm', minify: true });
  await bundle.close();
  const bytes = { first: 0, later: 0 };
  for (const file of output) {
    const isChunk = file.type === 'chunk';
    const when = isChunk && file.isDynamicEntry ? 'later' : 'first';
    const text = isChunk ? file.code : file.source;
    bytes[when] += gzipSync(text, { level: 9 }).length;
  }
  return bytes;
}

/** Measures the engine that a page loads first, and its two lazy bundles. */
export async function bundleSizes(): Promise<Size[]> {
  const engine = await bytesWithout([LAZY_VERBS]);
  const withVerbs = await bytesWithout([]);
  return [
    { name: 'engine', bytes: engine.first },
    { name: 'lazy verbs', bytes: withVerbs.first - engine.first },
    { name: 'disks', bytes: engine.later },
  ];
}

/** The sources that a page has once it can play a scenario. */
export async function sourcesAtStart(): Promise<readonly string[]> {
  const bundle = await rolldown({
    input: join(ROOT, 'grader/scenario/session.ts'),
    platform: 'neutral',
    logLevel: 'silent',
  });
  const { output } = await bundle.generate({ format: 'esm' });
  await bundle.close();
  return output.flatMap((file) => (
    file.type === 'chunk' && !file.isDynamicEntry ? file.moduleIds : []
  ));
}

/** Sizes above their budget, and sizes without one. */
export function overBudget(
  sizes: readonly Size[], budgets: Readonly<Record<string, number>>,
): Finding[] {
  return sizes.flatMap(({ name, bytes }) => {
    const budget = budgets[name];
    if (budget === undefined) {
      return [{
        path: 'package.json',
        message: `${name} has ${bytes} bytes and no budget: add one`,
      }];
    }
    if (bytes <= budget) return [];
    return [{
      path: 'package.json',
      message: `${name} has ${bytes} of at most ${budget} bytes: find what `
        + 'grew, load it apart, or raise the budget in a commit that says why',
    }];
  });
}
