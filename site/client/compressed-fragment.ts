// Encodes text for a URL fragment, which is never sent to a server. The text is
// limited in size, compressed and encoded as base64url.
import { LINK_BYTES_MAX } from '../../grader/progress/index.ts';

const KILOBYTES_MAX = LINK_BYTES_MAX / 1_000;

/** An error in creating or reading a link. Its message is shown to the user. */
export class LinkError extends Error {
  override readonly name = 'LinkError';
}

function toBase64Url(bytes: Uint8Array): string {
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return btoa(text).replace(/\+/g, '-').replace(/\//g, '_')
    .replace(/=+$/, '');
}

function fromBase64Url(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text.replace(/-/g, '+').replace(/_/g, '/'));
  return Uint8Array.from(binary, (sign) => sign.charCodeAt(0));
}

/** Compresses and encodes text. Throws a LinkError if the text is too long.
 *  `what` names the content in the error message, such as 'code'. */
export async function packed(text: string, what: string): Promise<string> {
  const bytes = new TextEncoder().encode(text);
  if (bytes.length > LINK_BYTES_MAX) {
    throw new LinkError(`A link carries at most ${KILOBYTES_MAX} kB of ${what
    }; yours has ${Math.ceil(bytes.length / 1_000)} kB.`);
  }
  const stream = new Blob([bytes]).stream()
    .pipeThrough(new CompressionStream('deflate-raw'));
  return toBase64Url(
    new Uint8Array(await new Response(stream).arrayBuffer()),
  );
}

/** Decodes and decompresses the result of packed(). Throws a LinkError if the
 *  input is damaged or too long. */
export async function unpacked(code: string, what: string): Promise<string> {
  // Ignore trailing punctuation that was copied along with the link.
  const [letters = ''] = /^[\w-]*/.exec(code)!;
  try {
    return await inflated(fromBase64Url(letters), what);
  } catch (error) {
    if (error instanceof LinkError) throw error;
    throw new LinkError(`This link is incomplete: a part of its ${what} is `
      + 'missing. Ask for it again, or for the file.');
  }
}

/** Decompresses bytes but aborts at the size limit, because a small input can
 *  expand enormously. */
async function inflated(
  bytes: Uint8Array<ArrayBuffer>, what: string,
): Promise<string> {
  const reader = new Blob([bytes]).stream()
    .pipeThrough(new DecompressionStream('deflate-raw')).getReader();
  const decoder = new TextDecoder();
  let [text, size] = ['', 0];
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return text + decoder.decode();
    size += value.length;
    if (size > LINK_BYTES_MAX) {
      await reader.cancel();
      throw new LinkError('This link carries more than '
        + `${KILOBYTES_MAX} kB of ${what}, and was not opened.`);
    }
    text += decoder.decode(value, { stream: true });
  }
}
