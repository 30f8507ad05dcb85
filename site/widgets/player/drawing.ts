// Draws the steps of a player. A page loads it with the first step that
// somebody takes, because the build has drawn the first picture.
export { pictureView } from '../figure/picture.ts';
export { toldView } from '../figure/sentence.ts';
export { trackView } from '../figure/track.ts';
export { besideStep } from './beside.ts';
export { showRequests } from './requests.ts';
