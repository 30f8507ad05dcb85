// The interactive part of the etcd browser widget: handles key selection, the
// revision slider and compaction.
import { chosen, renew, storyView } from '../panel/panel.ts';
import type { Panel, Caption } from '../panel/panel.ts';
import { firstValueOf, lookInto, refusalOf, storeOf } from './read-key.ts';
import type { History, KeyRead } from './read-key.ts';
import { rulerView, stripView } from './key-timeline.ts';
import { compactionTold, readingTold } from './captions.ts';
import { answerView, compactWords, KEY_GROUP } from './view.ts';

export function attach(frame: HTMLElement, data: unknown): Panel {
  const history = data as History;
  const handle = frame.querySelector<HTMLInputElement>('[type=range]')!;
  const key = (): string => history.keys[chosen(frame, KEY_GROUP)]!;
  let store = storeOf(history);

  function show(tell: (look: KeyRead) => Caption = readingTold): void {
    const look = lookInto(store, history, key(), handle.valueAsNumber);
    renew(frame, {
      '.story': storyView(tell(look)),
      '.scrubber svg': rulerView(look),
      '.reading': answerView(look),
      '[data-does=compact]': compactWords(look),
      ...Object.fromEntries(history.keys.map((each, index) => (
        [`[data-strip="${index}"]`, stripView(look, each)]))),
    });
  }

  function pressed(deed: string): void {
    if (deed === 'compact') {
      const refusal = refusalOf(() => store.compact(handle.valueAsNumber));
      show((look) => compactionTold(look, refusal));
      return;
    }
    store = storeOf(history);
    handle.valueAsNumber
      = deed === 'past' ? firstValueOf(history, key()) : history.last;
    show();
  }

  return { changed: () => show(), pressed };
}
