// Finds invisible characters that TypeScript accepts as whitespace but
// JavaScript rejects. They come from code pasted from chats and web pages.

import ts from 'typescript';

/** Matches the zero-width space (U+200B) and next line (U+0085) characters. */
const INVISIBLE = /[\u200b\u0085]/g;

/** Returns the token at a position, or the next one if it is in whitespace. */
function tokenAt(source: ts.SourceFile, at: number): ts.Node {
  let node: ts.Node = source;
  for (;;) {
    const inner = node.getChildren(source)
      .find(({ pos, end }) => pos <= at && at < end);
    if (inner === undefined) return node;
    node = inner;
  }
}

/** Whether the position is in a string or comment, where any character is
 *  valid. */
function isWelcome(source: ts.SourceFile, at: number): boolean {
  const token = tokenAt(source, at);
  if (at >= token.getStart(source)) return true;
  const comments = [
    ...ts.getTrailingCommentRanges(source.text, token.pos) ?? [],
    ...ts.getLeadingCommentRanges(source.text, token.pos) ?? [],
  ];
  return comments.some(({ pos, end }) => pos <= at && at < end);
}

/** Returns the offset of the first invalid invisible character, if any. */
export function invisibleAt(source: ts.SourceFile): number | undefined {
  for (const { index } of source.text.matchAll(INVISIBLE)) {
    if (!isWelcome(source, index)) return index;
  }
  return undefined;
}
