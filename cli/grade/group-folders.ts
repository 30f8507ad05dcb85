// Detects folders and zips that hold several learners' submissions, such as an
// LMS download, a lab group or saved emails. The decision depends only on the
// folder's own contents, so that adding files next to the folder does not
// change any result.

import { WORK } from '../progress/learner-folder.ts';
import type { Folder, SavedFile } from './folder.ts';
import type { SearchScope } from './code-result.ts';
import { FOREIGN, handedIn } from './learner-work.ts';
import type { LearnerWork } from './learner-work.ts';
import { isHandedIn, loneFile } from './single-file-submission.ts';
import { senderOf } from './mail.ts';
import { isFromSystem, sentFiles } from './lms-file-names.ts';
import { bytesOf } from './read-errors.ts';
import { isOfClass, isOfWork } from './generic-folder-names.ts';
import { zipFolder } from './zip.ts';

const ZIP_BYTES_MAX = 2_000_000_000;
const DEPTH_MAX = 2;

/** Returns the subfolders and zips that hold groups of learners, by name. */
export function partsIn(
  folder: Folder, look: SearchScope,
): ReadonlyMap<string, Folder> {
  return new Map(containersIn(folder)
    .filter(([name, each]) => isPart(name, each, look, 0)));
}

/** Lists a folder's subfolders, and its zips opened as folders. */
export function containersIn(
  { folders, files }: Folder,
): readonly [string, Folder][] {
  return [...folders, ...[...files].flatMap(([name, file]) =>
    unzipped(name, file))];
}

function unzipped(name: string, file: SavedFile): [string, Folder][] {
  if (!/\.zip$/i.test(name)) return [];
  try {
    return [[name, zipFolder(bytesOf(file, ZIP_BYTES_MAX))]];
  } catch {
    return [];
  }
}

function isPart(
  name: string, folder: Folder, look: SearchScope, depth: number,
): boolean {
  // A clone of the course has many subfolders, but belongs to one learner.
  if (folder.folders.has(WORK) || folder.files.has('package.json')) {
    return false;
  }
  return [...folder.folders.keys(), ...folder.files.keys()].some(isFromSystem)
    || hasPeople(folder, look, isOfClass(name.replace(/\.zip$/i, '')))
    || (depth < DEPTH_MAX && containersIn(folder).some(([each, inner]) =>
      !FOREIGN.includes(each) && isPart(each, inner, look, depth + 1)));
}

/** Whether the folder holds the work of several people. That is the case if two
 *  people answered the same exercise. One person is enough if the folder is
 *  named like a group. Each of these counts as a person: an email's sender, a
 *  subfolder without a generic name such as "Lab 3", and a file in a group's
 *  folder. */
function hasPeople(
  folder: Folder, look: SearchScope, isGroup: boolean,
): boolean {
  const senders = new Map<string, LearnerWork>();
  const { sent, others } = sentFiles(folder.files, look);
  const named: [string, LearnerWork][] = [
    ...[...folder.folders].filter(([name]) => !FOREIGN.includes(name))
      .map(([name, each]): [string, LearnerWork] =>
        [name, handedIn(each, look)]),
    ...[...sent].map(([name, { files }]): [string, LearnerWork] =>
      [name, handedIn(files, look)]),
  ];
  for (const [name, file] of others) {
    if (!isHandedIn(name)) continue;
    const own = loneFile(name, file, look);
    const sender = /\.eml$/i.test(name) && answers(own).length > 0
      ? senderOf(file)?.address : undefined;
    if (sender !== undefined) senders.set(sender, own);
    // Count a loose file as a separate person only if the folder is named like
    // a group. Elsewhere, several files may be one learner's attempts.
    else if (isGroup) named.push([name.replace(/\.[^.]*$/, ''), own]);
  }
  if (senders.size > 1) return true;
  const people = [...senders.values(), ...named.map(([, own]) => own)];
  return look.places.some(({ slug }) => {
    const isDone = (own: LearnerWork): boolean => answers(own).includes(slug);
    return people.filter(isDone).length > (isGroup ? 0 : 1)
      && named.every(([name, own]) => !isDone(own) || !isOfWork(name, look));
  });
}

function answers({ found }: LearnerWork): readonly string[] {
  return [...found].flatMap(([slug, one]) => ('text' in one ? [slug] : []));
}
