// What answers where a kubeconfig says that a server is, and is none: a page to
// log in at, a web site, a proxy. Every API server tells its version in JSON,
// or refuses to with a Status.

import { fieldsOf, textOf } from '../../engine/entry/client.ts';
import { parsedJson } from '../json.ts';
import type { Answer } from './connection.ts';
import { plainText } from './plain-text.ts';

/** Says who gave this answer to `/version`; undefined: an API server may have.
 *  Goes on from the server's address. */
export function strangerText(answer: Answer): string | undefined {
  const { code, text } = answer;
  const { kind, gitVersion } = fieldsOf(parsedJson(text));
  if (kind === 'Status' || textOf(gitVersion) !== undefined) return undefined;
  // Many things in front of a server say these two for it, and so does a server
  // that is busy.
  const isPage = /^\s*<(?:!doctype|html|\?xml)/i.test(text);
  if ((code === 401 || code === 429) && !isPage) return undefined;
  const what = code >= 500
    ? 'has no API server that answers: ' : 'is no API server: ';
  return `${what}${said(answer, isPage)} (${code})`;
}

const WORDS_LENGTH_MAX = 80;

function said({ code, headers, text }: Answer, isPage: boolean): string {
  const { location } = headers;
  if (code >= 300 && code < 400 && typeof location === 'string') {
    // What follows may be a secret.
    return `it sends you on to ${quoted(location.replace(/[?#].*/s, ''))}`;
  }
  const title = /<title[^>]*>([^<]*)/i.exec(text)?.[1]?.trim() ?? '';
  if (isPage) return `it shows a web page${title && `, ${quoted(title)}`}`;
  if (text.trim() === '') return 'it says nothing about its version';
  return parsedJson(text) === undefined
    ? `it says ${quoted(text)}` : 'its JSON names no version';
}

function quoted(words: string): string {
  const plain = plainText(words);
  return plain.length <= WORDS_LENGTH_MAX
    ? `"${plain}"` : `"${plain.slice(0, WORDS_LENGTH_MAX)}…"`;
}
