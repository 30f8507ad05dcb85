// Errors as kubectl words them.
// Upstream: kubectl/pkg/cmd/util/helpers.go. Same words.

import { ApiError, isApiError } from '../machinery/api/errors.ts';
import { UsageError } from '../machinery/base/usage-error.ts';

export { UsageError };

/** A type that may be the server's own: it has not been asked yet. */
export class UnknownType extends UsageError {}

/** An error in how a verb is used, which says where help is. */
export function misuse(verb: string, text: string): UsageError {
  return new UsageError(
    `${text}\nSee 'kubectl ${verb} -h' for help and examples`,
  );
}

export function serverSentence(error: ApiError): string {
  const { reason, message } = error;
  if (reason === 'Invalid') return invalidSentence(error);
  if (reason === 'Unauthorized') {
    return `error: You must be logged in to the server (${message})`;
  }
  if (isUnreachable(error)) {
    return `Unable to connect to the server: ${message}`;
  }
  const word = reason === '' ? '' : ` (${reason})`;
  return `Error from server${word}: ${message}`;
}

function invalidSentence({ message, details }: ApiError): string {
  const { kind = '', name = '', causes = [] } = details ?? {};
  const isNamed = kind !== '' || name !== '';
  // Errors with the same text are printed once.
  const texts = [...new Set(causes.map((cause) =>
    `${cause.field}: ${cause.message}`))];
  const why = isNamed || texts.length > 0 || message === ''
    ? '' : `: ${message}`;
  const what = isNamed ? `The ${kind} "${name}" is invalid`
    : `The request is invalid${why}`;
  if (texts.length === 0) return what;
  if (texts.length === 1) return `${what}: ${texts[0]}`;
  return `${what}: \n${texts.map((text) => `* ${text}`).join('\n')}`;
}

/** Tells whether no server answered. One that does says what it cannot
 *  serve. */
function isUnreachable({ code, reason, details }: ApiError): boolean {
  return code === 0 || (reason === 'Timeout' && details === undefined)
    || (reason === 'ServiceUnavailable' && details?.kind === undefined);
}

/** Adds to an error what was being done with which file: 'error when creating
 *  "web.yaml": …'. */
export function inFile(doing: string, source: string, error: unknown): Error {
  const why = (message: string): string =>
    `error when ${doing} "${source}": ${message}`;
  if (error instanceof UsageError) return new UsageError(why(error.message));
  if (!isApiError(error)) throw error;
  if (isUnreachable(error)) return error;
  const { reason, code, details, definite, message } = error;
  return new ApiError(reason, why(message), { code, details, definite });
}

/** The lines that a command prints about its errors. Several errors become one
 *  short list. */
export function sentencesOf(errors: readonly Error[]): readonly string[] {
  const [only] = errors;
  if (errors.length === 1 && only !== undefined) return [sentenceOf(only)];
  return errors.map((error) => {
    if (!isApiError(error)) return error.message;
    if (error.reason !== 'Invalid') return serverSentence(error);
    return `Error from server (Invalid): ${error.message}`;
  });
}

function sentenceOf(error: Error): string {
  if (isApiError(error)) return serverSentence(error);
  const { message } = error;
  return message.startsWith('error: ') ? message : `error: ${message}`;
}
