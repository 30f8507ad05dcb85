// The Describer interface: prints `kubectl describe` output for one kind.

import type { Process } from '../../kernel/process.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import type { Client } from '../../machinery/contract/component.ts';
import type { TabWriter } from './tab-writer.ts';

/** What a Describer has access to besides the object that it describes. */
export interface DescribeContext {
  readonly client: Client;
  /** The wall clock, in milliseconds since 1970. */
  readonly now: number;
}

export interface Describer<T extends ApiObject = ApiObject> {
  readonly write: (
    sheet: TabWriter,
    object: T,
    surroundings: DescribeContext,
  ) => Process | void;
  /** Omits the Events section. Upstream prints none for this kind. */
  readonly hasNoEvents?: true;
}
