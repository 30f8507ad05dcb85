// The kubectl commands that the course website loads up front instead of on
// demand. Exercises and lessons use these commands to change a cluster.

import { GENERATORS } from '../generators/index.ts';
import type { Verbs } from '../invocation.ts';
import { apply } from './apply.ts';
import { cordon, uncordon } from './cordon.ts';
import { create } from './create.ts';
import { deleteObjects } from './delete.ts';
import { annotate, labelObjects } from './label.ts';
import { patch } from './patch.ts';
import { run } from './run.ts';
import { taint } from './taint.ts';

export const VERBS_AT_HAND: Verbs = {
  annotate,
  apply,
  cordon,
  create: { ...create, members: GENERATORS },
  delete: deleteObjects,
  label: labelObjects,
  patch,
  run,
  taint,
  uncordon,
};
