// Asks the browser to keep the course's storage, and detects browsers that
// expire it.

const ASKED = 'clusterwright-asked-to-persist';

/** Requests persistent storage, once per device, so that saved code is not
 *  evicted when the disk fills up. */
export async function askToPersist(): Promise<void> {
  try {
    if (localStorage.getItem(ASKED) !== null) return;
    localStorage.setItem(ASKED, '');
    await navigator.storage.persist();
  } catch {
    // The browser does not support the request, or storage is blocked.
  }
}

/** Returns true on WebKit, which deletes a site's storage after seven days of
 *  use without a visit, unless the site is on the home screen. */
export function isDeletedAfterAWeek(): boolean {
  return navigator.vendor.startsWith('Apple')
    && !matchMedia('(display-mode: standalone)').matches;
}
