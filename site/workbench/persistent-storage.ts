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

/** Returns true on WebKit, which deletes a site's storage if the browser is
 *  used for seven days without a visit to the site. Sites added to the home
 *  screen are exempt, so this returns false for them. */
export function isDeletedAfterAWeek(): boolean {
  return navigator.vendor.startsWith('Apple')
    && !matchMedia('(display-mode: standalone)').matches;
}
