import { Compartment, StateEffect, type Text } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { scrollToLineAt } from './scroll.ts';
import { shifted } from './yaml-tree.ts';

const marking = new Compartment();
const MARKED = Decoration.line({ class: 'marked' });
const LOOK = EditorView.theme({
  '.cm-line.marked': {
    backgroundColor: 'color-mix(in srgb, var(--evidence) 8%, transparent)',
    boxShadow: 'inset 3px 0 0 var(--evidence)',
  },
});

const startsOf = (doc: Text, text: string): number[] =>
  Array.from({ length: doc.lines }, (_, i) => doc.line(i + 1)).flatMap((line) =>
    line.text.includes(text) ? line.from : [],
  );

/** Highlights the lines that have a text, in the place of those before, and scrolls to the first. */
export function markLines(view: EditorView, text: string | undefined): undefined {
  if (marking.get(view.state) === undefined) view.dispatch({ effects: StateEffect.appendConfig.of(marking.of([])) });
  if (text === undefined) return void view.dispatch({ effects: marking.reconfigure([]) });
  const lines = EditorView.decorations.compute(['doc'], ({ doc }) =>
    Decoration.set(startsOf(doc, text).map((at) => MARKED.range(at))),
  );
  view.dispatch({ effects: marking.reconfigure([LOOK, lines]) });
  const [first] = startsOf(view.state.doc, text);
  if (first === undefined || view.hasFocus) return;
  view.dispatch({ selection: { anchor: view.state.doc.lineAt(first).to } });
  scrollToLineAt(view, first);
}

/** Pastes below the first field whose line has a text, or else at the end. It never pastes the same twice. */
export function pasteBelow(view: EditorView, text: string | undefined, lines: string): void {
  const { doc } = view.state;
  if (doc.toString().includes(lines.split('\n')[0] ?? '')) return;
  const marked = doc.lineAt(
    (text === undefined ? undefined : startsOf(doc, text)[0]) ?? doc.toString().trimEnd().length,
  );
  const depth = text === undefined ? 0 : Math.max(0, marked.text.search(/[^ -]/));
  let last = marked.number;
  while (last < doc.lines && doc.line(last + 1).text.search(/[^ -]/) > depth) last++;
  const { to } = doc.line(last);
  view.dispatch({ changes: { from: to, insert: '\n' }, selection: { anchor: to + 1 } });
  // The editor fits a paste to the schema only once that has loaded, and never in homework.
  const indented = shifted(lines.trimEnd().split('\n'), depth).join('\n');
  view.dispatch(view.state.replaceSelection(indented), { userEvent: 'input.paste', scrollIntoView: true });
}
