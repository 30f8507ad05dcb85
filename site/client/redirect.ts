// Leads on from a short address, with all that stands behind its #. The page is
// replaced, so that Back does not lead here again.

const { href } = document.querySelector<HTMLAnchorElement>('a.on')!;
const { hash } = location;
location.replace(hash === '' ? href : href.replace(/#.*$/, '') + hash);
