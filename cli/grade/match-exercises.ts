// Matches each file in a submission to an exercise. Files are matched by their
// exports first. If the exports match several exercises or none, the file name
// is used. If that is still ambiguous, the file goes to the only candidate
// exercise that has no file yet.

import type { Place } from '../course/course.ts';
import { copyName } from './renamed-copies.ts';
import type { CopyName } from './renamed-copies.ts';
import type { Folder, SavedFile } from './folder.ts';
import { codeOf } from './code-result.ts';
import type { CodeResult, SearchScope } from './code-result.ts';
import { answeredBy } from './source-exports.ts';
import { programIn, PROGRAMS, TEXTS } from './extract-code.ts';

export interface Claimant {
  readonly name: string;
  readonly file: SavedFile;
  readonly found: CodeResult;
}

export interface Claims {
  readonly bySlug: ReadonlyMap<string, readonly Claimant[]>;
  /** Files that match several exercises, with those exercises. */
  readonly unclear: ReadonlyMap<string, readonly Place[]>;
  /** Source files that match no exercise. */
  readonly unused: readonly string[];
}

/** Matches a folder's files to exercises. `taken` holds the exercises that
 *  already have an answer elsewhere. */
export function claimsIn(
  { files }: Folder, look: SearchScope, taken: ReadonlySet<string> = new Set(),
): Claims {
  const all = [...files].flatMap(([name, file]) => {
    if (!isProgram(name) && !TEXTS.test(name)
      && namedPlaces(name, look.places, look).length === 0) return [];
    const claimant = { name, file, found: codeOf(name, file) };
    return [{ claimant, places: claimedBy(claimant, look) }];
  });
  const sure = new Set([...taken, ...all.flatMap(({ places }) =>
    (places.length === 1 ? [places[0]!.slug] : []))]);
  const bySlug = new Map<string, Claimant[]>();
  const unclear = new Map<string, readonly Place[]>();
  for (const { claimant, places } of all) {
    const left = places.filter(({ slug }) => !sure.has(slug));
    const [only, ...others] = places.length > 1 && left.length > 0
      ? left : places;
    if (only === undefined) continue;
    if (others.length > 0) unclear.set(claimant.name, [only, ...others]);
    else bySlug.set(only.slug, [...bySlug.get(only.slug) ?? [], claimant]);
  }
  return { bySlug, unclear, unused: all.filter(({ claimant, places }) =>
    places.length === 0 && isUnused(claimant, look))
    .map(({ claimant }) => claimant.name) };
}

/** Whether a file name looks like source code written for an exercise. */
export function isProgram(name: string): boolean {
  return PROGRAMS.test(name)
    && !/\.d\.ts$|^contract\.ts$|\.(config|test|spec)\./i.test(name);
}

/** Whether a file is code that matches no exercise in the course. Answers to
 *  exercises that are not being graded are expected, and not reported. */
function isUnused({ name, found }: Claimant, look: SearchScope): boolean {
  if (!('text' in found)) return false;
  return (isProgram(name) || programIn(found.text) !== undefined)
    && !/^readme\b/i.test(name)
    && answeredBy(found.text, look.course).length === 0
    && namedPlaces(name, look.course, look).length === 0;
}

function claimedBy(
  { name, found }: Claimant, look: SearchScope,
): readonly Place[] {
  const isWhole = 'text' in found && !/^readme\b/i.test(name)
    && (isProgram(name) || programIn(found.text) === found.text);
  const answered = isWhole ? answeredBy(found.text, look.places) : [];
  if (answered.length === 1) return answered;
  const among = answered.length > 0 ? answered : look.places;
  const named = namedPlaces(name, among, look);
  if (named.length > 0) return named;
  return answered.length > 0 ? answered
    : isProgram(name) ? namedBehind(name, look) : [];
}

/** Lists the exercises whose slug or number matches a file name. If there are
 *  none, lists the exercises that expect a file with that name. */
function namedPlaces(
  name: string, among: readonly Place[], look: SearchScope,
): readonly Place[] {
  const own = among.filter((place) => name.replace(/\.[^.]*$/, '')
    === place.number || copyName(name, `${place.slug}.ts`) !== undefined);
  return own.length > 0 ? own : among.filter(({ spec }) =>
    copyOf(name, spec.file, look) !== undefined);
}

/** Describes how the file name `name` was derived from `wanted`, as in
 *  'keep-one (1).ts'. Returns undefined if it was not, or if `name` is exactly
 *  the file that another exercise expects. */
export function copyOf(
  name: string, wanted: string, { files }: Pick<SearchScope, 'files'>,
): CopyName | undefined {
  const lower = name.toLowerCase();
  return lower !== wanted && files.has(lower)
    ? undefined : copyName(name, wanted);
}

/** Returns the exercises that a file name refers to after a prefix, as in
 *  Lab3_keep-one.ts. */
function namedBehind(name: string, look: SearchScope): readonly Place[] {
  for (const { index, 0: between } of name.matchAll(/ - |[-_ ]/g)) {
    const named = namedPlaces(name.slice(index + between.length), look.places,
      look);
    if (index > 0 && named.length > 0) return named;
  }
  return [];
}
