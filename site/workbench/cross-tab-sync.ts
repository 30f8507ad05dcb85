// Notifies the course's other browser tabs when an exercise has been saved.

const CHANNEL = 'clusterwright-saved';

let channel: BroadcastChannel | undefined;

function opened(): BroadcastChannel {
  return channel ??= new BroadcastChannel(CHANNEL);
}

/** `heard` is called when another tab has saved the exercise. */
export function listenToOtherTabs(slug: string, heard: () => void): void {
  opened().addEventListener('message', ({ data }) => {
    if (Array.isArray(data) && data.includes(slug)) heard();
  });
}

export function tellOtherTabs(slugs: readonly string[]): void {
  opened().postMessage(slugs);
}
