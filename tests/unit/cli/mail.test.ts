// Tests extracting text and attachments from .eml files.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { mailIn } from '../../../cli/grade/mail.ts';

function filesOf(lines: readonly string[]): Record<string, string> {
  const { folder } = mailIn(Buffer.from(lines.join('\r\n')));
  return Object.fromEntries([...folder.files].map(([name, file]) =>
    [name, Buffer.from(file.read()).toString()]));
}

const TEXT = 'text of the mail.txt';

test('a mail is a folder of its text and of what is attached', () => {
  const lines = [
    'From: =?UTF-8?Q?Zo=C3=AB_M=C3=BCller?= <zoe@example.org>',
    'Content-Type: multipart/mixed;', '\tboundary="a b"', '', 'for old ones',
    '--a b', 'Content-Type: text/plain; charset=iso-8859-1',
    'Content-Transfer-Encoding: quoted-printable', '', 'Gr=FC=', '=DFe',
    '--a b',
    'Content-Type: video/mp2t; name="keep-one.ts"',
    'Content-Disposition: attachment; filename="keep-one.ts"',
    'Content-Transfer-Encoding: base64', '',
    Buffer.from('export const a = 1;\n').toString('base64'), '--a b--', 'after',
  ];
  assert.deepEqual(filesOf(lines), {
    [TEXT]: 'Grüße', 'keep-one.ts': 'export const a = 1;\n',
  });
  assert.equal(mailIn(Buffer.from(lines.join('\n'))).sender,
    'Zoë Müller <zoe@example.org>');
});

test('the files of a forwarded mail are found, whatever their names', () => {
  const named = (field: string, text: string): readonly string[] => [
    '--in', 'Content-Type: application/octet-stream',
    `Content-Disposition: attachment; ${field}`, '', text,
  ];
  assert.deepEqual(filesOf([
    'Content-Type: multipart/mixed; boundary=out', '', '--out',
    'Content-Type: message/rfc822', '', 'Subject: my work',
    'Content-Type: multipart/mixed; boundary=in', '',
    ...named('filename*=UTF-8\'\'l%C3%B6sung%201.ts', 'A'),
    ...named('filename*0="a long "; filename*1="name.ts"', 'B'),
    ...named('filename="=?utf-8?B?w7YudHM=?="', 'C'), '--in--', '', '--out--',
  ]), { 'lösung 1.ts': 'A', 'a long name.ts': 'B', 'ö.ts': 'C' });
});

test('wrapped lines are whole again, and a signature is no code', () => {
  assert.deepEqual(filesOf([
    'Content-Type: text/plain; charset=utf-8; format=flowed', '',
    '// a comment ', 'of two lines', '   go();', '-- ', 'Ada',
  ]), { [TEXT]: '// a comment of two lines\n  go();\n' });
});

test('what is no mail harms nobody', () => {
  assert.deepEqual(filesOf(['Hello']), { [TEXT]: '' });
  assert.deepEqual(filesOf(['Content-Type: multipart/mixed', '', 'x']), {});
});
