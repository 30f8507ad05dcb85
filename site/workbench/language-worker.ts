// TypeScript in a worker: the learner's file beside the engine's types. Each
// message is {id, method, args}; each answer {id, result} or {id, error}.
import {
  createSystem, createVirtualTypeScriptEnvironment,
} from '@typescript/vfs';
import type { VirtualTypeScriptEnvironment } from '@typescript/vfs';
import ts from 'typescript';
import { SubmissionError } from '../../grader/sandbox/sandbox.ts';
import { INSTEAD, newerSyntax, programOf } from '../../grader/sandbox/index.ts';
import type { DocLinks } from '../reference/editor-links.ts';
import type {
  Completion, Hover, LanguageMethods, Problem,
} from './language.ts';
import { callHelp, told } from './symbol-info.ts';
import { refusedNames } from './forbidden-globals.ts';

const FILE = '/exercise/learner.ts';

/** Codes that say nothing to a learner: unused names are theirs to keep. What a
 *  pattern has that is too new is said in our words. */
const IGNORED = new Set([6133, 6192, 6196, 1501]);

let environment: VirtualTypeScriptEnvironment | undefined;
let places: DocLinks = {};

function service(): ts.LanguageService {
  if (environment === undefined) throw new Error('init comes first');
  return environment.languageService;
}

/** Completions of the library that a component cannot use. */
function isRefused({ name, kindModifiers }: ts.CompletionEntry): boolean {
  return Object.hasOwn(INSTEAD, name)
    && (kindModifiers?.includes('declare') ?? false);
}

function problemOf(diagnostic: ts.Diagnostic): Problem {
  const { start = 0, length = 1, messageText, category } = diagnostic;
  return {
    from: start,
    to: start + length,
    message: ts.flattenDiagnosticMessageText(messageText, '\n'),
    severity: category === ts.DiagnosticCategory.Error ? 'error' : 'info',
  };
}

/** What the name at a position stands for, where it is declared. */
function symbolAt(at: number): ts.Symbol | undefined {
  const program = service().getProgram()!;
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(FILE)!;
  let found: ts.Node = source;
  for (let inner: ts.Node | undefined = source; inner !== undefined;) {
    found = inner;
    inner = ts.forEachChild(found, (node) => (
      node.getStart(source) <= at && at < node.end ? node : undefined
    ));
  }
  const symbol = checker.getSymbolAtLocation(found);
  return symbol && (symbol.flags & ts.SymbolFlags.Alias) !== 0
    ? checker.getAliasedSymbol(symbol) : symbol;
}

const methods: LanguageMethods = {
  async init(files, text) {
    places = JSON.parse(files['/reference.json'] ?? '{}') as DocLinks;
    const system = createSystem(new Map([
      ...Object.entries(files), [FILE, text],
    ]));
    environment = createVirtualTypeScriptEnvironment(
      system, [FILE, '/console.d.ts'], ts, {
        target: ts.ScriptTarget.ES2023,
        lib: ['lib.es2023.d.ts'],
        module: ts.ModuleKind.ESNext,
        moduleResolution: ts.ModuleResolutionKind.Bundler,
        allowImportingTsExtensions: true,
        paths: { '#engine': ['/engine/realm.d.ts'] },
        strict: true,
        erasableSyntaxOnly: true,
        verbatimModuleSyntax: true,
        noEmit: true,
        skipLibCheck: true,
      },
    );
  },

  async set(text) {
    const now = text === '' ? ' ' : text;
    // A file that is set anew is checked anew.
    const before = environment?.getSourceFile(FILE)?.text;
    if (now !== before) environment?.updateFile(FILE, now);
  },

  async check() {
    const program = service().getProgram()!;
    const source = program.getSourceFile(FILE)!;
    const refused = [
      ...refusedNames(source, program.getTypeChecker()), ...newerSyntax(source),
    ];
    const isTold = new Set(refused.map(({ start }) => start));
    return [
      ...service().getSyntacticDiagnostics(FILE),
      ...service().getSemanticDiagnostics(FILE),
    ].filter(({ code, start = 0 }) => !IGNORED.has(code) && !isTold.has(start))
      .map(problemOf)
      .concat(refused.map(({ start, length, message }) => ({
        from: start, to: start + length, message, severity: 'error',
      })));
  },

  async program(ground, learner) {
    try {
      return { program: programOf(ground, learner) };
    } catch (error) {
      if (!(error instanceof SubmissionError)) throw error;
      const { kind, message, where } = error;
      return { error: { kind, message, where } };
    }
  },

  async complete(at) {
    const found = service().getCompletionsAtPosition(FILE, at, {
      includeCompletionsForImportStatements: false,
    });
    return (found?.entries ?? []).filter((entry) => !isRefused(entry))
      .slice(0, 200)
      .map(({ name, kind, sortText }): Completion => ({
        name, kind, sort: sortText,
      }));
  },

  async describe(at, name) {
    const details = service().getCompletionEntryDetails(
      FILE, at, name, undefined, undefined, undefined, undefined,
    );
    if (details === undefined) return undefined;
    const symbol = service().getCompletionEntrySymbol(
      FILE, at, name, undefined,
    );
    return told(details, symbol, places);
  },

  async hover(at) {
    const info = service().getQuickInfoAtPosition(FILE, at);
    if (info === undefined) return undefined;
    const { start, length } = info.textSpan;
    return {
      from: start, to: start + length, ...told(info, symbolAt(start), places),
    } satisfies Hover;
  },

  async callHelp(at) {
    return callHelp(service().getSignatureHelpItems(FILE, at, undefined));
  },
};

interface Request {
  readonly id: number;
  readonly method: keyof LanguageMethods;
  readonly args: readonly never[];
}

addEventListener('message', async ({ data }: MessageEvent<Request>) => {
  const { id, method, args } = data;
  try {
    const run = methods[method] as (...all: readonly never[]) => unknown;
    postMessage({ id, result: await run(...args) });
  } catch (error) {
    postMessage({ id, error: String(error) });
  }
});
