// Classifies text pasted into the prompt as manifests or as a list of commands.

export type Pasted =
  | { readonly manifests: string }
  /** The pasted commands, in order. */
  | { readonly lines: readonly string[] };

/** Matches a shell heredoc, as in `kubectl apply -f - <<EOF`. */
const HERE_DOCUMENT
  = /<<-?[ \t]*(['"]?)(\w+)\1[^\n]*\n([\s\S]*?)\n[ \t]*\2[ \t]*(?:\n|$)/;
const MANIFEST = /^\s*["']?(?:apiVersion|kind)["']?\s*:/m;

/** Parses a multiline paste. Returns undefined for a single line, which the
 *  input field handles by itself. */
export function readPaste(text: string): Pasted | undefined {
  const whole = text.replace(/\r\n?/g, '\n').trimEnd();
  if (!whole.includes('\n')) return undefined;
  const manifests = HERE_DOCUMENT.exec(whole)?.[3]
    ?? (MANIFEST.test(whole) ? whole : undefined);
  if (manifests !== undefined) return { manifests };
  const lines = whole.replace(/\\\n\s*/g, '').split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  return { lines };
}
