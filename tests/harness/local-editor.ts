// Simulates a learner's local editor: TypeScript's language service with the
// nearest tsconfig.json, as tsserver would set it up.

import { dirname, resolve } from 'node:path';
import ts from 'typescript';

export class LocalEditor {
  readonly #service: ts.LanguageService;
  /** The open files, whose text may differ from what is on disk. */
  readonly #open = new Map<string, { text: string; version: number }>();

  /** Uses the nearest tsconfig.json in `folder` or its parents. */
  constructor(folder: string) {
    const config = ts.findConfigFile(resolve(folder), ts.sys.fileExists);
    if (config === undefined) throw new Error(`no tsconfig.json at ${folder}`);
    const { config: json, error } = ts.readConfigFile(config, ts.sys.readFile);
    const parsed = ts.parseJsonConfigFileContent(json, ts.sys, dirname(config));
    const [wrong = error] = parsed.errors;
    if (wrong !== undefined) throw new Error(textOf(wrong));
    this.#service = ts.createLanguageService({
      getCompilationSettings: () => parsed.options,
      getScriptFileNames: () => [
        ...new Set([...parsed.fileNames, ...this.#open.keys()]),
      ],
      getScriptVersion: (path) => String(this.#open.get(path)?.version ?? 0),
      getScriptSnapshot: (path) => {
        const text = this.#open.get(path)?.text ?? ts.sys.readFile(path);
        return text === undefined
          ? undefined : ts.ScriptSnapshot.fromString(text);
      },
      getCurrentDirectory: () => dirname(config),
      getDefaultLibFileName: ts.getDefaultLibFilePath,
      fileExists: ts.sys.fileExists,
      readFile: ts.sys.readFile,
      readDirectory: ts.sys.readDirectory,
      directoryExists: ts.sys.directoryExists,
      getDirectories: ts.sys.getDirectories,
    });
  }

  /** Returns the errors that the file would have with this text. */
  errors(path: string, text: string): string[] {
    this.#type(path, text);
    return [
      ...this.#service.getSyntacticDiagnostics(path),
      ...this.#service.getSemanticDiagnostics(path),
    ].map(textOf);
  }

  /** Returns the completions at the end of the text, mapping each name to its
   *  documentation. */
  completions(path: string, text: string): ReadonlyMap<string, string> {
    this.#type(path, text);
    const at = text.length;
    const found = this.#service.getCompletionsAtPosition(path, at, {});
    return new Map((found?.entries ?? []).map(({ name }) => {
      const details = this.#service.getCompletionEntryDetails(
        path, at, name, undefined, undefined, undefined, undefined,
      );
      return [name, ts.displayPartsToString(details?.documentation)];
    }));
  }

  #type(path: string, text: string): void {
    const version = (this.#open.get(path)?.version ?? 0) + 1;
    this.#open.set(path, { text, version });
  }
}

function textOf({ messageText }: ts.Diagnostic): string {
  return ts.flattenDiagnosticMessageText(messageText, ' ');
}

/** Converts a relative path to the absolute, forward-slash form that the
 *  language service uses. */
export function editorPath(path: string): string {
  return resolve(path).replaceAll('\\', '/');
}
