// What a describer is: it writes one object of its kind onto a sheet.

import type { Process } from '../../kernel/process.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import type { Client } from '../../machinery/contract/component.ts';
import type { Sheet } from './sheet.ts';

/** What a describer may read beside the object itself. */
export interface Surroundings {
  readonly client: Client;
  /** The wall clock, in milliseconds since 1970. */
  readonly now: number;
}

export interface Describer<T extends ApiObject = ApiObject> {
  readonly write: (
    sheet: Sheet,
    object: T,
    surroundings: Surroundings,
  ) => Process | void;
  /** Upstream tells no Events of this kind. */
  readonly hasNoEvents?: true;
}
