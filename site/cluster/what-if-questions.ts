// The what-if questions on the cluster page, such as what happens when a node
// dies. Each question links to a point in a prepared session script.
import { momentHash } from './share-link.ts';
import { readStory } from './session-script.ts';

/** Maps each script's file name to the simulated time, in milliseconds, at
 *  which the page opens it. Each time is just before the event that the
 *  question asks about. */
export const QUESTIONS: Readonly<Record<string, number>> = {
  'node-dies': 29_000,
  'pod-pending': 3_000,
  'drain-budget': 19_000,
  'bad-image': 19_000,
  'no-api-server': 19_000,
  'two-zones': 29_000,
  'two-of-three': 60_000,
  'lost-quorum': 19_000,
  'sold-machine': 49_000,
};

export interface Question {
  /** The script's file name without its extension, such as 'node-dies'. */
  readonly name: string;
  readonly title: string;
  readonly hash: string;
}

/** Returns each question's title and link. `texts` holds the scripts by
 *  name. */
export function questionsIn(
  texts: Readonly<Record<string, string>>,
): Promise<Question[]> {
  return Promise.all(Object.entries(QUESTIONS).map(async ([name, at]) => {
    const story = readStory(texts[name]!);
    const [title = name] = story.about.split('\n');
    return { name, title, hash: await momentHash({ story, at }) };
  }));
}
