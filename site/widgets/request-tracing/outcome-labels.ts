// Phrases for the possible outcomes of a user request.
import type { Trace } from '../../../engine/index.ts';

export const FATES: Readonly<Record<Trace['outcome'], string>> = {
  ok: 'is answered', refused: 'is refused', timeout: 'gets no answer',
  error: 'ends in an error',
};
