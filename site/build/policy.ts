// What a page may load, as a policy in the page itself, so that it holds on
// every host. The one inline script is the theme line, allowed by its hash.
//
// It does not hold in the page's workers: a worker that comes from the network
// has the policy of its own response, and so none unless the host sends one
// (docs/hosting.md). They run the course's own code alone. What a learner
// writes runs in workers that sandbox.html makes of text, and these inherit its
// policy.
import { createHash } from 'node:crypto';

/** Sets what was chosen before the first paint, and says that scripts run. */
export const THEME_LINE = [
  '(e=>{e.dataset.js="";',
  'try{let t=localStorage.theme;if(t)e.dataset.theme=t}catch{}',
  '})(document.documentElement)',
].join('');

const hash = createHash('sha256').update(THEME_LINE).digest('base64');

export const POLICY = [
  "default-src 'none'",
  `script-src 'self' 'sha256-${hash}'`,
  "style-src 'self'",
  "font-src 'self'",
  "img-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "frame-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');
