// The player's rendering code. It is loaded on the first step, because the
// initial frame is prerendered.
export { pictureView } from '../figure/picture.ts';
export { toldView } from '../figure/sentence.ts';
export { trackView } from '../figure/track.ts';
export { besideStep } from './beside.ts';
export { showRequests } from './requests.ts';
