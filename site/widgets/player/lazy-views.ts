// The player's rendering code. It is loaded on the first step, because the
// initial frame is prerendered.
export { pictureView } from '../figure/responsive-view.ts';
export { toldView } from '../figure/caption-view.ts';
export { trackView } from '../figure/slider-track.ts';
export { besideStep } from './matching-reference-step.ts';
export { showRequests } from './traffic-view.ts';
