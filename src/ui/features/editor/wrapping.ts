/** Wraps long lines. The rest of a line is indented further than its start, so that it does not look like a field. */
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView, MatchDecorator, ViewPlugin } from '@codemirror/view';

const HANG = 4;
/** A phone's editor is hardly twice as wide. */
const MOST_COLUMNS = 20;

const indents = new MatchDecorator({
  regexp: /^ *[^ ]/g,
  decorate(add, from, to) {
    const columns = Math.min(to - from - 1 + HANG, MOST_COLUMNS);
    add(from, from, Decoration.line({ attributes: { style: `--hang: ${columns}ch` } }));
  },
});

export const wrapping: Extension = [
  EditorView.lineWrapping,
  EditorView.theme({
    '.cm-content .cm-line': {
      padding: '0 var(--space-2) 0 calc(6px + var(--hang, 0ch))',
      textIndent: 'calc(-1 * var(--hang, 0ch))',
    },
  }),
  ViewPlugin.define(
    (view) => ({
      decorations: indents.createDeco(view),
      update({ docChanged, viewportChanged }) {
        if (docChanged || viewportChanged) this.decorations = indents.createDeco(view);
      },
    }),
    { decorations: (plugin) => plugin.decorations },
  ),
];
