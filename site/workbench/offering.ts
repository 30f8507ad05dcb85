// Links that carry code: one is copied, or one was followed. Code from a link
// is shown only when the reader says so.
import { failureLink } from '../client/link.ts';
import { undoing } from './bench.ts';
import type { Bench } from './bench.ts';
import { pointOf } from './replay-point.ts';
import type { Running } from './running.ts';
import type { Shared } from './share.ts';

/** What the usual chats take as one message. */
const SHORT = 2_000;

/** The page was opened by a link, which may carry code. */
export async function arrive(bench: Bench, running: Running): Promise<void> {
  const { LinkError, sharedIn } = await import('./share.ts');
  try {
    const shared = await sharedIn(location.hash, bench.data.slug);
    if (shared) offer(shared, bench, running);
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    bench.notice(error.message);
  }
}

function offer(shared: Shared, bench: Bench, running: Running): void {
  const { data: { checks }, editor, replace, part, notice } = bench;
  const { text, check, point } = shared;
  if (text === editor.text && point === undefined) return;
  const dialog = part<HTMLDialogElement>('.offer');
  const sentence = checks.find(({ id }) => id === check)?.sentence;
  part('.offer-about').textContent = sentence === undefined ? ''
    : `It was copied where this did not hold: ${sentence}`;
  part('.offer [value=replay]').hidden = point === undefined;
  dialog.returnValue = '';
  dialog.onclose = () => {
    const { returnValue: choice } = dialog;
    if (choice !== 'open' && choice !== 'replay') return;
    replace(text);
    notice('The code of the link stands in your file.', undoing(editor));
    if (choice === 'replay' && point) void running.replay(point, text);
  };
  dialog.showModal();
}

/** Copies a link to the code, or to a failed check and the code it is of. */
export async function copyLink(
  bench: Bench, running: Running, check?: string,
): Promise<void> {
  const { data: { slug, file, withCard }, editor, notice } = bench;
  const failed = check === undefined ? undefined : running.resultOf(check);
  const point = failed && pointOf(failed);
  const text = check === undefined ? editor.text : running.judged;
  const download = { label: 'Download the file', act: () => save(file, text) };
  const { LinkError, shareHash } = await import('./share.ts');
  try {
    // Not an arrival: nothing is offered here.
    history.replaceState(null, '', await shareHash({
      exercise: slug, text,
      ...(check ? { check } : {}),
      ...(point ? { point } : {}),
    }));
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    notice(error.message, download);
    return;
  }
  const path = check !== undefined && withCard.includes(check)
    ? failureLink(slug, check) : location.pathname;
  const address = location.origin + path + location.hash;
  const { length } = address;
  const [long, action] = length <= SHORT ? [''] : [
    ` It has ${length} characters, and some chats cut it.`, download,
  ];
  try {
    await navigator.clipboard.writeText(address);
    notice(`Copied. The link carries your code, and runs nothing.${long}`,
      action);
  } catch {
    notice(`The link stands in the address bar.${long}`, action);
  }
}

function save(name: string, text: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text]));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
