/** A controller's code in the editor: colours, indentation, completion, and what the running code says at its lines. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { indentService } from '@codemirror/language';
import { type EditorState, type Extension, Prec, type Range } from '@codemirror/state';
import { type Command, Decoration, type DecorationSet, EditorView, keymap } from '@codemirror/view';
import { parser } from '@lezer/javascript';
import type { CustomResourceDefinition } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Session } from '../../session/session.ts';
import type { Definitions, FieldSchema } from './fields.ts';
import { type Block, blocksIn, indentedFor } from './js-blocks.ts';
import { offersAt } from './js-offers.ts';
import { remarks } from './js-remarks.ts';
import { skeletons } from './js-skeletons.ts';
import { TEXT } from './js-text.ts';
import { definitionsOf, typeName } from './manifest-help.ts';
import { JS_LOOKS } from './other-colours.ts';
import { outlineStore } from './outline.ts';
import { rememberLast } from './remember-last.ts';

export const javaScript = (session: Session): Extension => [
  EditorView.decorations.compute(['doc'], coloured),
  Prec.high(keymap.of([{ key: 'Enter', run: breakLine }])),
  indentService.of(({ state }, at) => closingIndent(state, at)),
  EditorView.clipboardInputFilter.of((text, state) => {
    const { from, to } = state.selection.main;
    const block = blockAt(state, from);
    return block && to <= block.to ? indentedFor(state.doc.toString(), block, from, text) : text;
  }),
  remarks(session, () => allDefinitions(session)),
  theme,
];

const blockAt = ({ doc }: EditorState, at: number): Block | undefined =>
  blocksIn(doc.toString()).find(({ from, to }) => from <= at && at <= to);

const LOOKS: readonly (readonly [RegExp, Decoration])[] = Object.entries(JS_LOOKS).map(([look, names]) => [
  names,
  Decoration.mark({ class: `js-${look}` }),
]);

/** Where lines wrap, the rest of a line stands below its beginning. */
function codeLine(text: string): Decoration {
  const hang = text.length - text.trimStart().length + 2;
  return Decoration.line({
    class: 'js',
    attributes: { style: `padding-left: calc(6px + ${hang}ch); text-indent: -${hang}ch` },
  });
}

function coloured({ doc }: EditorState): DecorationSet {
  const marks: Range<Decoration>[] = [];
  for (const { from, to, line } of blocksIn(doc.toString())) {
    for (let n = line; n <= doc.lineAt(to).number; n++) marks.push(codeLine(doc.line(n).text).range(doc.line(n).from));
    const cursor = parser.parse(doc.sliceString(from, to)).cursor();
    while (cursor.next()) {
      const look = LOOKS.find(([names]) => names.test(cursor.name))?.[1];
      if (look && cursor.to > cursor.from) marks.push(look.range(from + cursor.from, from + cursor.to));
    }
  }
  return Decoration.set(marks, true);
}

const theme = EditorView.theme({
  // To YAML the code is one string.
  '.cm-line.js :is(.string, .key, .number, .comment, .special)': { color: 'inherit', fontStyle: 'inherit' },
  '.js-comment': { color: 'var(--ink-faint)', fontStyle: 'italic' },
  '.js-string': { color: 'var(--ink-green)' },
  '.js-number': { color: 'var(--ink-orange)' },
  '.js-key': { color: 'var(--focus)' },
  '.js-keyword': { color: 'var(--ink-violet)' },
  '.remark.log': { backgroundColor: 'var(--surface-sunken)', color: 'var(--ink-soft)', fontFamily: 'var(--mono)' },
});

/** A closing bracket goes below the line that opened it. YAML's rule would move it out of the code. */
function closingIndent(state: EditorState, at: number): number | undefined {
  const block = blockAt(state, at);
  const { from, text } = state.doc.lineAt(at);
  if (block === undefined || !/^\s*[}\]]/.test(text)) return undefined;
  const code = state.sliceDoc(block.from, block.to);
  const closed = parser.parse(code).resolveInner(from - block.from + text.search(/\S/), 1).parent;
  return state.doc.lineAt(closed ? block.from + closed.from : from).text.search(/\S/);
}

/** Enter keeps the indentation, and goes one level deeper behind an opening bracket. */
const breakLine: Command = (view) => {
  const { from, to } = view.state.selection.main;
  if (blockAt(view.state, from) === undefined) return false;
  const before = view.state.sliceDoc(view.state.doc.lineAt(from).from, from);
  const insert = `\n${/^ */.exec(before)?.[0]}${/[{[(] *$/.test(before) ? '  ' : ''}`;
  const selection = { anchor: from + insert.length };
  view.dispatch({ changes: { from, to, insert }, selection, scrollIntoView: true, userEvent: 'input' });
  return true;
};

export async function complete(session: Session, context: CompletionContext): Promise<CompletionResult | null> {
  const block = blockAt(context.state, context.pos);
  const { from, text } = context.matchBefore(/[\w$]*/) ?? { from: context.pos, text: '' };
  if (block === undefined || (text === '' && !context.explicit && !context.matchBefore(/\./))) return null;
  const before = context.state.sliceDoc(context.state.doc.lineAt(from).from, from);
  if (/\bconst \w+ *= *$/.test(before) && /^([A-Z]|$)/.test(text)) return { from, options: wholeChildren(before) };
  const definitions = await allDefinitions(session);
  const offers = offersAt(definitions, context.state.sliceDoc(block.from, block.to), from - block.from);
  // Enter behind a name that is already whole has to begin a new line.
  if (!context.explicit && offers.some(({ label }) => label === text)) return null;
  return {
    from,
    options: offers.map(({ label, type, description }) => ({ label, detail: typeName(type), info: description })),
  };
}

const wholeChildren = (before: string): Completion[] =>
  skeletons().map(({ kind, lines, advice }) => ({
    label: kind,
    detail: TEXT.wholeChild,
    info: advice,
    apply: lines.join(`\n${/^ */.exec(before)?.[0]}`),
  }));

/** It is the same object for as long as the text and the cluster's kinds stay the same. */
async function allDefinitions(session: Session): Promise<Definitions> {
  const ofCluster = await definitionsOf(session);
  return joined(outlineStore(session).getState().outline?.objects, ofCluster);
}

const joined = rememberLast(
  (objects: readonly KubernetesObject[] | undefined, ofCluster: Definitions | undefined): Definitions => ({
    ...definitionsAmong(objects ?? []),
    ...ofCluster,
  }),
);

/** The kinds that the text itself defines, which may not have been applied yet. */
function definitionsAmong(objects: readonly KubernetesObject[]): Definitions {
  return Object.fromEntries(
    objects.flatMap((object) => {
      const { names, group, versions } = (object as Partial<CustomResourceDefinition>).spec ?? {};
      const schema = versions?.[0]?.schema?.openAPIV3Schema as FieldSchema | undefined;
      if (object.kind !== 'CustomResourceDefinition' || !schema || !names) return [];
      const kinds = [{ group: group ?? '', version: versions?.[0]?.name ?? '', kind: names.kind }];
      return [[`text.${names.kind}`, { ...schema, 'x-kubernetes-group-version-kind': kinds }]];
    }),
  );
}
