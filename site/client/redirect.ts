// Redirects from a short link to its target, preserving the URL fragment. Uses
// location.replace() so that the Back button skips the redirect page.

const { href } = document.querySelector<HTMLAnchorElement>('a.on')!;
const { hash } = location;
location.replace(hash === '' ? href : href.replace(/#.*$/, '') + hash);
