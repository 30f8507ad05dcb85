// What the component logged, as a file of the reader's own.
import type { Verdict } from '../../grader/verdict/verdict.ts';
import { saveFile } from '../client/save-file.ts';

export function downloadLogs(slug: string, logs: Verdict['logs']): void {
  const cut = logs.cutAt === undefined ? [] : [`… cut at ${logs.cutAt}`];
  const text = [...logs.lines, ...cut].join('\n');
  saveFile(`${slug}.log`, new Blob([`${text}\n`]));
}
