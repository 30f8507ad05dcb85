// The timeline player's rendering code. The initial frame is prerendered, so
// this code is loaded only when the player first moves to another step.
export { pictureView } from '../figure/responsive-view.ts';
export { toldView } from '../figure/caption-view.ts';
export { trackView } from '../figure/slider-track.ts';
export { besideStep } from './matching-reference-step.ts';
export { showRequests } from './traffic-view.ts';
