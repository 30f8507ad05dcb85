// Parses a saved email (.eml) into a folder with its attachments and its body
// text. Forwarded messages inside it are included.

import { byName } from './folder.ts';
import type { Folder, SavedFile } from './folder.ts';

export interface Mail {
  readonly folder: Folder;
  /** The From header, such as 'Ada Lovelace <ada@example.org>'. */
  readonly sender: string | undefined;
}

/** The file name under which the email's body appears in the folder. */
const OWN_TEXT = 'text of the mail.txt';
const DEPTH_MAX = 10;

export function mailIn(bytes: Uint8Array): Mail {
  const mail = readMail(bytes);
  const sent = Date.parse(mail.fields.get('date') ?? '') || 0;
  const files = filesIn(mail, 0).map(([name, data]): [string, SavedFile] =>
    [name, { bytes: data.length, savedAt: sent, read: () => data }]);
  return {
    folder: { folders: new Map(), files: byName(files), links: [] },
    sender: senderIn(mail, originalOf(mail, 0)),
  };
}

function readMail(bytes: Uint8Array): Part {
  // Latin-1 preserves the bytes until each MIME part's charset is known.
  return partOf(Buffer.from(bytes).toString('latin1'));
}

function senderIn(mail: Part, original: Part): string | undefined {
  const sender = original.fields.get('from') ?? mail.fields.get('from');
  return sender === undefined ? undefined : wordsIn(sender);
}

export interface Sender {
  /** The lowercase email address, which identifies the person. */
  readonly address: string;
  readonly name: string;
}

/** Returns an email's sender. Returns undefined if there is none, or if the
 *  subject shows that the email was forwarded, because it may then hold several
 *  people's files. */
export function senderOf(file: SavedFile): Sender | undefined {
  const mail = readMail(file.read());
  const original = originalOf(mail, 0);
  const sender = senderIn(mail, original);
  if (sender === undefined || /^(?:fwd?|wg|tr|rv)\s*:/i
    .test(original.fields.get('subject') ?? '')) return undefined;
  const [, name = '', address = sender]
    = /^(.*?)\s*<([^<>]+)>\s*$/.exec(sender) ?? [];
  return {
    address: address.toLowerCase(),
    name: name.replace(/^"(.*)"$/, '$1') || address.replace(/@.*/, ''),
  };
}

/** If the email forwards exactly one message as an attachment, returns that
 *  message. Otherwise returns the email itself. */
function originalOf(mail: Part, depth: number): Part {
  const type = mail.fields.get('content-type') ?? '';
  if (depth === DEPTH_MAX || !/^multipart\//i.test(type)) return mail;
  const [inner, ...others] = innerParts(mail.body,
    parameter(type, 'boundary') ?? '').map(partOf).filter(({ fields }) =>
    /^message\/rfc822/i.test(fields.get('content-type') ?? ''));
  return inner === undefined || others.length > 0 ? mail
    : originalOf(partOf(dataOf(inner).toString('latin1')), depth + 1);
}

interface Part {
  /** The headers, by lowercase name. */
  readonly fields: ReadonlyMap<string, string>;
  readonly body: string;
}

function partOf(text: string): Part {
  const { index, 0: gap } = /(?:^|\r?\n)\r?\n/.exec(text)
    ?? { index: text.length, 0: '' };
  const lines = text.slice(0, index).replace(/\r?\n(?=[ \t])/g, '').split('\n');
  const fields = lines.map((line): [string, string] => {
    const colon = line.indexOf(':');
    return [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()];
  });
  return {
    fields: new Map(fields.reverse()), body: text.slice(index + gap.length),
  };
}

function filesIn(part: Part, depth: number): readonly [string, Buffer][] {
  const type = part.fields.get('content-type') ?? 'text/plain';
  if (depth < DEPTH_MAX && /^multipart\//i.test(type)) {
    return innerParts(part.body, parameter(type, 'boundary') ?? '')
      .flatMap((inner) => filesIn(partOf(inner), depth + 1));
  }
  if (depth < DEPTH_MAX && /^message\/rfc822/i.test(type)) {
    return filesIn(partOf(dataOf(part).toString('latin1')), depth + 1);
  }
  const placed = part.fields.get('content-disposition') ?? '';
  const name = parameter(placed, 'filename') ?? parameter(type, 'name');
  if (name !== undefined) return [[name.replace(/^.*[/\\]/, ''), dataOf(part)]];
  return /^text\/plain/i.test(type)
    ? [[OWN_TEXT, Buffer.from(textOf(part, type))]] : [];
}

/** Splits a multipart body at its `--boundary` lines. */
function innerParts(body: string, boundary: string): readonly string[] {
  const parts = `\n${body}`.split(`\n--${boundary}`);
  return parts.slice(1).filter((each) => !each.startsWith('--'))
    .map((each) => each.replace(/^[^\n]*\n/, '').replace(/\r$/, ''));
}

function dataOf({ fields, body }: Part): Buffer {
  const encoding = fields.get('content-transfer-encoding') ?? '';
  if (/^base64/i.test(encoding)) return Buffer.from(body, 'base64');
  const isQuoted = /^quoted-printable/i.test(encoding);
  return Buffer.from(isQuoted ? unquoted(body.replace(/=[ \t]*\r?\n/g, ''))
    : body, 'latin1');
}

function unquoted(text: string): string {
  return text.replace(/=([\da-f]{2})/gi, (_, code: string) =>
    String.fromCharCode(parseInt(code, 16)));
}

/** Decodes a text part, dropping the signature after `-- ` and rejoining lines
 *  that were wrapped with format=flowed. */
function textOf(part: Part, type: string): string {
  const text = decoded(dataOf(part), parameter(type, 'charset') ?? 'utf-8')
    .replace(/\r\n/g, '\n').replace(/^-- \n[\s\S]*/m, '');
  return parameter(type, 'format')?.toLowerCase() === 'flowed'
    ? text.replace(/ \n/g, ' ').replace(/^ /gm, '') : text;
}

function decoded(data: Buffer, charset: string): string {
  try {
    return new TextDecoder(charset).decode(data);
  } catch {
    return data.toString('utf8');
  }
}

/** Reads a header parameter such as `; filename="a.ts"`, including the RFC 2231
 *  forms for long and non-ASCII values. */
function parameter(field: string, wanted: string): string | undefined {
  const form = new RegExp(`;\\s*${wanted}(?:\\*(\\d+))?(\\*)?=`
    + '(?:"((?:[^"\\\\]|\\\\.)*)"|([^;\\s]*))', 'gi');
  const pieces = [...field.matchAll(form)]
    .toSorted((a, b) => Number(a[1] ?? 0) - Number(b[1] ?? 0));
  if (pieces.length === 0) return undefined;
  const whole = pieces.map(([, , , quoted, plain]) =>
    quoted?.replace(/\\(.)/g, '$1') ?? plain).join('');
  if (pieces[0]![2] === undefined) return wordsIn(whole);
  const [, charset = '', text = whole] = /^([^']*)'[^']*'(.*)$/s.exec(whole)
    ?? [];
  return decoded(Buffer.from(unquoted(text.replaceAll('%', '=')), 'latin1'),
    charset || 'utf-8');
}

/** Decodes a header's non-ASCII words, such as `=?utf-8?Q?M=C3=BCller?=`. */
function wordsIn(text: string): string {
  const word = /=\?([^?*]+)[^?]*\?([bq])\?([^?]*)\?=(?:\s+(?==\?))?/gi;
  return decoded(Buffer.from(text, 'latin1'), 'utf-8')
    .replace(word, (_, charset: string, form: string, coded: string) =>
      decoded(/b/i.test(form) ? Buffer.from(coded, 'base64')
        : Buffer.from(unquoted(coded.replaceAll('_', ' ')), 'latin1'),
      charset));
}
