// Link preview cards for sharing a failed grader check in the high availability
// exercises. failed-check-cards.ts has the cards for all other exercises.
import { dark, idle, lit, open, opening, shut } from './scene-builders.ts';
import type { Scene } from './draw-scene.ts';

export const AVAILABILITY_FAILURES: Readonly<Record<
  string, Readonly<Record<string, { says: string; scene: Scene }>>
>> = {
  'raft-election': {
    'majority-elects': {
      says: 'A leader is wanted, and my member holds up the election',
      scene: { machines: [idle(shut('A'), 7)], yours: 'silent' },
    },
    'saved-before-sent': {
      says: 'One crash, and my member would forget what it knew',
      scene: { machines: [lit(open('A'), 3), dark('B', 4)], yours: 'lost' },
    },
    'one-leader-a-term': {
      says: 'My election leaves room for two leaders at once',
      scene: {
        machines: [lit(opening('A'), 3), lit(opening('A'), 3)], yours: 'writes',
      },
    },
  },
  'leader-election': {
    'takes-over': {
      says: 'Nobody was at the helm, and my manager left it so',
      scene: { machines: [idle(shut('AB'), 7)], yours: 'silent' },
    },
    'one-at-the-helm': {
      says: 'My manager took the helm while another one held it',
      scene: { machines: [lit(opening('AB'), 2)], yours: 'writes' },
    },
    'steps-down': {
      says: 'My manager had lost its Lease, and steered on',
      scene: { machines: [lit(open('AB'), 5)], yours: 'lost' },
    },
  },
};
