// Wide and phone layouts for the demo shown after passing an exercise. The quay
// and water extend beyond both edges to fill any window.
import type { Layout } from '../ferry-shop/layouts.ts';

export interface DemoLayout extends Layout {
  /** Where the kubelet is drawn inside the house that represents its node. `x`
   *  defaults to the center. */
  readonly desk: { readonly x?: number; readonly y: number };
  readonly kubelet: number;
  /** The house that represents the control plane. It is drawn only if the
   *  learner's component runs in the control plane. */
  readonly office?: {
    readonly x: number; readonly y: number;
    readonly width: number; readonly height: number;
    readonly desk: readonly [x: number, y: number];
    /** Puts the name of the learner's component beside its icon instead of
     *  below it. */
    readonly isFlat: boolean;
  };
  /** How far the ferry travels when it departs, in pixels. */
  readonly sails: number;
}

/** How far the drawing extends beyond its viewBox, in pixels. */
export const BEYOND = 1_200;

const WIDE: DemoLayout = {
  width: 1440, height: 404, top: 20, ground: 336,
  houses: [{ x: 48, width: 552 }, { x: 628, width: 436 }],
  quay: { width: 1084, piles: [60, 120, 1002, 1062], depth: 78 },
  booths: { top: 76, scale: 1.5, left: 136 },
  people: 2,
  ferry: { x: 1096, y: 364, scale: 1.12 },
  waves: [[-BEYOND, 364, BEYOND + 1086], [1098, 364, BEYOND + 342]],
  count: { x: 1262, y: 196, isMiddle: true },
  isNarrow: false,
  desk: { x: 84, y: 172 }, kubelet: 1.75, sails: 26,
};

const WIDE_OFFICE: DemoLayout = {
  ...WIDE,
  houses: [{ x: 286, width: 452 }, { x: 766, width: 298 }],
  booths: { top: 86, scale: 1.24, left: 92 },
  desk: { x: 56, y: 168 }, kubelet: 1.3,
  office: {
    x: 48, y: 20, width: 210, height: 316, desk: [105, 196], isFlat: false,
  },
};

const NARROW: DemoLayout = {
  width: 390, height: 366, top: 10, ground: 264,
  houses: [{ x: 10, width: 208 }, { x: 230, width: 150 }],
  quay: { width: 390, piles: [10, 374], depth: 102 },
  booths: { top: 152, scale: 0.64, left: 0 },
  people: 1.15,
  ferry: { x: 152, y: 356, scale: 0.66 },
  waves: [[-BEYOND, 357, 2 * BEYOND + 390]],
  count: { x: 84, y: 306, isMiddle: true },
  isNarrow: false,
  desk: { y: 108 }, kubelet: 0.95, sails: 26,
};

const NARROW_OFFICE: DemoLayout = {
  ...NARROW,
  height: 392, top: 112, ground: 290,
  booths: { top: 72, scale: 0.64, left: 0 },
  ferry: { x: 152, y: 382, scale: 0.66 },
  waves: [[-BEYOND, 383, 2 * BEYOND + 390]],
  count: { x: 84, y: 332, isMiddle: true },
  office: {
    x: 10, y: 10, width: 370, height: 84, desk: [52, 74], isFlat: true,
  },
};

export function placesFor(isNarrow: boolean, hasOffice: boolean): DemoLayout {
  if (isNarrow) return hasOffice ? NARROW_OFFICE : NARROW;
  return hasOffice ? WIDE_OFFICE : WIDE;
}
