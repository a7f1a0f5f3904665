/** Completes and explains the fields of a manifest, from the schemas that the cluster serves. */

import {
  type Completion,
  type CompletionSource,
  insertCompletionText,
  pickedCompletion,
  startCompletion,
} from '@codemirror/autocomplete';
import { ensureSyntaxTree } from '@codemirror/language';
import type { EditorState, Extension } from '@codemirror/state';
import { type Command, type EditorView, showPanel } from '@codemirror/view';
import { indentOf } from '../../../model/text/yaml-keys.ts';
import { listed } from '../../../words/lists.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { apiServerVersions } from '../../session/versions.ts';
import { editorStore } from './editor-store.ts';
import { type Definitions, type FieldExplanation, type FieldOffer, fieldAt, fieldOffersAt } from './fields.ts';
import { TEXT } from './text.ts';

/** Longer texts are dumps, which nobody edits field by field. */
const MOST_CHARACTERS = 300_000;

const knownOf = perSession((): { of?: string; definitions?: Promise<Definitions | undefined> } => ({}));

/** The cluster is asked again when it is another one, has been upgraded, or its custom resources have changed. */
export async function definitionsOf(session: Session): Promise<Definitions | undefined> {
  const { mirror, source } = session;
  if (mirror.run <= 0 || !source.isConnected() || editorStore(session).getState().isLesson) return undefined;
  const known = knownOf(session);
  const versions = mirror
    .keysOfKind('CustomResourceDefinition')
    .map((key) => mirror.object(key)?.metadata.resourceVersion);
  const of = [mirror.run, ...apiServerVersions(mirror), ...versions].join();
  if (known.of !== of) {
    const before = known.definitions;
    known.of = of;
    known.definitions = source.query({ ask: 'openapi' }).then((answer) => {
      // While the control plane is down, what was known still helps.
      if (answer === null) known.of = undefined;
      return answer ?? before;
    });
  }
  return known.definitions;
}

export const typeName = (type = ''): string | undefined =>
  (TEXT.fields.types as Readonly<Record<string, string>>)[type];

export const completeManifest =
  (session: Session): CompletionSource =>
  async (context) => {
    const word = context.matchBefore(/\w[\w./-]*/);
    const { doc } = context.state;
    if ((word === null && !context.explicit) || doc.length > MOST_CHARACTERS) return null;
    const definitions = await definitionsOf(session);
    const offers = definitions ? fieldOffersAt(definitions, doc.toString(), context.pos) : [];
    // Enter behind a value that is already whole has to begin a new line.
    if (!context.explicit && offers.some(({ text }) => text === word?.text)) return null;
    return { from: word?.from ?? context.pos, options: offers.map(completionOf) };
  };

function completionOf({ label, text, type, isRequired, description }: FieldOffer): Completion {
  return {
    label,
    detail: isRequired ? TEXT.fields.required : typeName(type),
    info: description,
    // Those that have a description are the common ones.
    boost: (isRequired ? 20 : 0) + (description ? 10 : 0),
    apply(view, completion, from, to) {
      const line = view.state.doc.lineAt(from);
      const hasColon = /^[\w-]*:/.test(view.state.sliceDoc(to, line.to));
      const written = hasColon ? label : text.replace('\n', `\n${' '.repeat(from - line.from)}`);
      view.dispatch({
        ...insertCompletionText(view.state, written, from, to),
        annotations: pickedCompletion.of(completion),
      });
      if (written.endsWith(': ')) startCompletion(view);
    },
  };
}

/** The tree that the editor has at hand may end early on a busy computer. */
const isInText = (state: EditorState, at: number): boolean =>
  ensureSyntaxTree(state, at, 5_000)?.resolveInner(at, -1).name.startsWith('BlockLiteral') === true;

/** Enter goes on in the column of this line's key, or one level deeper below a key that has no value yet. */
export const breakLine: Command = (view) => {
  const { from, to } = view.state.selection.main;
  const line = view.state.doc.lineAt(from);
  const before = line.text.slice(0, from - line.from);
  if (/^ +---$/.test(before) && !isInText(view.state, from)) {
    // A separator has to begin its line, however far the editor had indented it.
    view.dispatch({ changes: { from: line.from, to, insert: '---\n' }, selection: { anchor: line.from + 4 } });
    return true;
  }
  const isPlainEntry = /^ *- [^:]*$/.test(before);
  const indent = indentOf(before) + (/:( +[|>][-+]?)? *$/.test(before) ? 2 : isPlainEntry ? -2 : 0);
  const insert = `\n${' '.repeat(indent)}`;
  view.dispatch({
    changes: { from, to, insert },
    selection: { anchor: from + insert.length },
    scrollIntoView: true,
    userEvent: 'input',
  });
  return true;
};

/** A line below the text that explains the field under the cursor. `idle` is what it says otherwise. */
export const fieldPanel = (session: Session, idle: string): Extension =>
  showPanel.of((view) => {
    const dom = document.createElement('div');
    dom.className = 'field';
    dom.textContent = idle;
    const explain = async ({ hasFocus }: EditorView): Promise<void> => {
      const definitions =
        hasFocus && view.state.doc.length <= MOST_CHARACTERS ? await definitionsOf(session) : undefined;
      const field = definitions && fieldAt(definitions, view.state.doc.toString(), view.state.selection.main.head);
      const sentence = field && field.path.at(-1) !== 'controller.js' && sentenceOf(field);
      const name = document.createElement('b');
      name.textContent = field?.path.slice(-2).join('.') ?? '';
      dom.replaceChildren(...(sentence ? [name, sentence] : [idle]));
      dom.title = sentence || '';
    };
    return {
      dom,
      update({ selectionSet, docChanged, focusChanged }) {
        if (selectionSet || docChanged || focusChanged) void explain(view);
      },
    };
  });

function sentenceOf({ path, schema, belongsIn }: FieldExplanation): string {
  const parent = path.at(-2) ?? TEXT.fields.object;
  if (schema === undefined) return belongsIn ? TEXT.fields.belongsIn(parent, belongsIn) : TEXT.fields.unknown(parent);
  const type = typeName(schema.type);
  const values = schema.enum && TEXT.fields.values(listed(schema.enum));
  return [schema.description, values].filter(Boolean).join(' ') || (type ? TEXT.fields.type(type) : '');
}
