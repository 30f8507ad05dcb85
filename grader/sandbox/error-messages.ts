// Explanations of JavaScript's built-in error types. They replace the native
// messages, which differ between JavaScript engines.

export const MISTAKE_WORDS: Readonly<Record<string, string>> = {
  EvalError: 'code cannot be made from text here',
  RangeError: 'a number there is too large or too small, or calls go on '
    + 'without an end',
  ReferenceError: 'a name there stands for nothing',
  SyntaxError: 'a text there is not what it is read as',
  TypeError: 'something there is undefined, null or read-only, or cannot do '
    + 'this',
  URIError: 'a text there is no part of an address',
};
