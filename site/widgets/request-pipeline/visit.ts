// Course of one request at the API server, as plain data for a page.
import type { Guard } from '../../../engine/index.ts';

/** Line of an object's YAML. */
export interface Line {
  readonly text: string;
  /** Guard at which the line came into the object; absent if it was sent. */
  readonly by?: Guard;
}

export interface Visit {
  /** Request as its sender wrote it: method, path, header, and the body. */
  readonly sent: readonly string[];
  /** User that authentication has found; absent if it refused. */
  readonly user?: string;
  /** Guards that let it through, in their order. */
  readonly passed: readonly Guard[];
  /** Object as the last of them handed it on; empty if none has read it. */
  readonly lines: readonly Line[];
  readonly code: number;
  /** Reason and message of the Status with which it was refused. */
  readonly refusal?: { readonly reason: string; readonly message: string };
}

/** Visits by the place of their sender, then by that of their manifest. */
export type Visits = readonly (readonly Visit[])[];
