// One request's path through the API server's pipeline, as plain data for a
// page.
import type { Guard } from '../../../engine/index.ts';

/** One line of an object's YAML. */
export interface Line {
  readonly text: string;
  /** The pipeline stage that added this line. Absent if the client sent it. */
  readonly by?: Guard;
}

export interface Visit {
  /** The request as lines of text: method and path, headers and body. */
  readonly sent: readonly string[];
  /** The authenticated user. Absent if authentication failed. */
  readonly user?: string;
  /** The pipeline stages that accepted the request, in order. */
  readonly passed: readonly Guard[];
  /** The object as it was after the last stage that accepted the request. Empty
   *  if the request was rejected before its body was read. */
  readonly lines: readonly Line[];
  readonly code: number;
  /** The reason and message of the Status, if the request was rejected. */
  readonly refusal?: { readonly reason: string; readonly message: string };
}

/** The results of all requests, indexed by sender and then by manifest. */
export type Visits = readonly (readonly Visit[])[];
