// Code completion, with the selected name's signature and documentation beside
// it.
import { autocompletion } from '@codemirror/autocomplete';
import type {
  Completion, CompletionContext, CompletionResult,
} from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import type { Language } from './language.ts';
import { toldView } from './tooltip-view.ts';

const KINDS: Readonly<Record<string, string>> = {
  method: 'method', function: 'function', const: 'constant',
  property: 'property', interface: 'interface', type: 'type', var: 'variable',
};

function infoWith(language: Language, context: CompletionContext) {
  return async ({ label }: Completion): Promise<HTMLElement | null> => {
    const { doc, selection } = (context.view ?? context).state;
    const told = await language.describe(
      doc.toString(), selection.main.head, label,
    ).catch(() => undefined);
    return told === undefined ? null : toldView(told);
  };
}

async function complete(
  language: Language, context: CompletionContext,
): Promise<CompletionResult | null> {
  const word = context.matchBefore(/[\w$]*/);
  const before = context.matchBefore(/\.[\w$]*/);
  const isWanted = context.explicit || before !== null
    || (word !== null && word.from < word.to);
  if (!isWanted) return null;
  const found = await language.complete(
    context.state.doc.toString(), context.pos,
  ).catch(() => []);
  if (found.length === 0) return null;
  const info = infoWith(language, context);
  return {
    from: word?.from ?? context.pos,
    validFor: /^[\w$]*$/,
    options: found.map(({ name, kind, sort }) => ({
      label: name,
      type: KINDS[kind] ?? 'text',
      boost: -Number.parseInt(sort, 10) || 0,
      info,
    })),
  };
}

export function completionWith(language: Language): Extension {
  return autocompletion({
    override: [(context) => complete(language, context)], icons: false,
  });
}
