// Coordinates for the ferry shop illustration on the home page, in a wide
// layout and a phone layout. The demo shown after passing an exercise defines
// its own layouts.

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly houses: readonly { readonly x: number; readonly width: number }[];
  /** The y coordinates of the tops of the houses that represent nodes (`top`)
   *  and of the ground that they stand on (`ground`). */
  readonly top: number;
  readonly ground: number;
  readonly quay: {
    readonly width: number; readonly piles: readonly number[];
    readonly depth: number;
  };
  /** Where the ticket booths (Pods) go inside a house (node). `scale` is a
   *  maximum, because booths shrink to fit. `left` is the width reserved for
   *  other content, such as a kubelet. */
  readonly booths: {
    readonly top: number; readonly scale: number; readonly left: number;
  };
  /** The scale factor for passengers. */
  readonly people: number;
  readonly ferry: {
    readonly x: number; readonly y: number; readonly scale: number;
  };
  /** The position and width of each stretch of waves. */
  readonly waves: readonly (readonly [x: number, y: number, width: number])[];
  /** The position of the label that counts successful requests, as passengers
   *  "on board" the ferry. */
  readonly count: {
    readonly x: number; readonly y: number; readonly isMiddle: boolean;
  };
  /** Set for phones, where the API server's state is merged into one card. */
  readonly isNarrow: boolean;
}

export const WIDE: Layout = {
  width: 1126, height: 496, top: 180, ground: 446,
  houses: [{ x: 40, width: 446 }, { x: 518, width: 300 }],
  quay: { width: 846, piles: [770, 826], depth: 50 },
  booths: { top: 74, scale: 1.24, left: 0 },
  people: 1.72,
  ferry: { x: 862, y: 466, scale: 1 },
  waves: [[-4, 474, 760], [852, 474, 290]],
  count: { x: 990, y: 298, isMiddle: true },
  isNarrow: false,
};

export const NARROW: Layout = {
  width: 390, height: 412, top: 112, ground: 300,
  houses: [{ x: 12, width: 200 }, { x: 220, width: 165 }],
  quay: { width: 390, piles: [30, 60], depth: 112 },
  booths: { top: 70, scale: 0.7, left: 0 },
  people: 1.25,
  ferry: { x: 206, y: 394, scale: 0.66 },
  waves: [[70, 399, 330]],
  count: { x: 74, y: 340, isMiddle: false },
  isNarrow: true,
};
