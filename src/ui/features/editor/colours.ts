import { syntaxTree } from '@codemirror/language';
import { RangeSetBuilder } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view';

/** Names of the YAML grammar's nodes, and what they look like. */
const LOOKS: Record<string, Decoration> = {
  Key: Decoration.mark({ class: 'key' }),
  Comment: Decoration.mark({ class: 'comment' }),
  QuotedLiteral: Decoration.mark({ class: 'string' }),
  BlockLiteralContent: Decoration.mark({ class: 'string' }),
  Anchor: Decoration.mark({ class: 'special' }),
  Alias: Decoration.mark({ class: 'special' }),
  Tag: Decoration.mark({ class: 'special' }),
  DirectiveEnd: Decoration.mark({ class: 'special' }),
  DocEnd: Decoration.mark({ class: 'special' }),
};
const NUMBER = Decoration.mark({ class: 'number' });
const IS_NUMBER = /^(-?\d[\d.]*([eE]\d+)?|true|false|null|~)$/;

/** Colours YAML as it is read. */
export const colours = ViewPlugin.fromClass(
  class {
    decorations: DecorationSet;

    constructor(view: EditorView) {
      this.decorations = coloured(view);
    }

    update(update: ViewUpdate): void {
      const hasParsed = syntaxTree(update.startState) !== syntaxTree(update.state);
      if (update.docChanged || update.viewportChanged || hasParsed) this.decorations = coloured(update.view);
    }
  },
  { decorations: (plugin) => plugin.decorations },
);

function coloured(view: EditorView): DecorationSet {
  const builder = new RangeSetBuilder<Decoration>();
  for (const { from, to } of view.visibleRanges) {
    syntaxTree(view.state).iterate({
      from,
      to,
      enter: ({ name, from: start, to: end }) => {
        const look = LOOKS[name];
        if (look !== undefined) {
          builder.add(start, end, look);
          return false;
        }
        if (name === 'Literal' && IS_NUMBER.test(view.state.sliceDoc(start, Math.min(end, start + 32)))) {
          builder.add(start, end, NUMBER);
        }
        return undefined;
      },
    });
  }
  return builder.finish();
}

/** How the editor looks; styles of the page do not reach it. */
export const theme = EditorView.theme({
  '&': {
    height: '100%',
    color: 'var(--ink)',
    backgroundColor: 'var(--surface)',
    fontSize: 'var(--text-code, var(--text-m))',
  },
  '&.cm-focused': { outline: 'none' },
  // An outline would lie below the gutter and the panel.
  '&.cm-focused::after': {
    content: '""',
    position: 'absolute',
    zIndex: '250',
    inset: '0',
    border: '2px solid var(--focus)',
    pointerEvents: 'none',
  },
  '.cm-scroller': {
    fontFamily: 'var(--mono)',
    lineHeight: 'var(--code-line-height, 1.5)',
    containerType: 'inline-size',
  },
  '.cm-content': { caretColor: 'var(--ink)' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '.cm-gutters': {
    backgroundColor: 'var(--surface-sunken)',
    color: 'var(--ink-faint)',
    borderRight: '1px solid var(--line)',
  },
  '.cm-activeLine': { backgroundColor: 'color-mix(in srgb, var(--brand) 6%, transparent)' },
  '.cm-activeLineGutter': { backgroundColor: 'var(--surface-hover)', color: 'var(--ink)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'color-mix(in srgb, var(--brand) 24%, transparent)',
  },
  '.cm-placeholder': { color: 'var(--ink-faint)' },
  '.cm-tooltip': {
    backgroundColor: 'var(--surface-raised)',
    border: '1px solid var(--line)',
    color: 'var(--ink)',
    maxWidth: '40rem',
  },
  '.cm-foldPlaceholder': {
    backgroundColor: 'var(--surface-sunken)',
    borderColor: 'var(--line)',
    color: 'var(--ink-soft)',
  },
  '.cm-line.linked': { backgroundColor: 'color-mix(in srgb, var(--focus) 14%, transparent)' },
  '.cm-tooltip-autocomplete > ul > li[aria-selected]': { backgroundColor: 'var(--brand)', color: 'var(--on-brand)' },
  '.cm-completionDetail': { float: 'right', marginLeft: '2em', font: 'var(--text-s) / 1.3 var(--font)' },
  '.cm-tooltip.cm-completionInfo': { font: 'var(--text-s) / 1.45 var(--font)' },
  '.cm-panels, .cm-panels-bottom': { backgroundColor: 'var(--surface)', borderColor: 'var(--line)', zIndex: 'auto' },
  // It has a fixed height, so that the text above it does not jump as the cursor moves.
  '.field': {
    boxSizing: 'content-box',
    height: '2.8em',
    padding: '0.25rem 0.875rem',
    overflow: 'hidden',
    alignContent: 'center',
    color: 'var(--ink-soft)',
    font: 'var(--text-s) / 1.4 var(--font)',
  },
  '.field b': { marginRight: '0.5em', color: 'var(--ink)', fontFamily: 'var(--mono)', fontWeight: '600' },
  '.cm-line[data-count]::after': {
    content: 'attr(data-count)',
    float: 'right',
    position: 'sticky',
    right: 'var(--space-2)',
    // A float that is taller than its line would push the text of the next lines aside.
    margin: '0 var(--space-2) -0.5em 0',
    textIndent: '0',
    color: 'var(--focus)',
    font: '550 var(--text-s) / 1.65 var(--font)',
  },
  // At the edge of a narrow editor, the count would lie over its line.
  '@container (width < 30rem)': {
    '.cm-line[data-count]::after': { float: 'none', display: 'inline-block', position: 'static', margin: '0 0 0 1em' },
  },
  '.key': { color: 'var(--focus)' },
  '.comment': { color: 'var(--ink-faint)', fontStyle: 'italic' },
  '.string': { color: 'var(--ink-green)' },
  '.number': { color: 'var(--ink-orange)' },
  '.special': { color: 'var(--ink-violet)' },
  // What was said of the line above it. It wraps within the visible width, however long the lines beside it are.
  '.remark': {
    position: 'sticky',
    left: '3.5rem',
    maxWidth: 'calc(100cqw - 4.5rem)',
    marginLeft: 'var(--space-2)',
    padding: '0.125rem var(--space-2)',
    borderLeft: '3px solid currentcolor',
    font: 'var(--text-s) / 1.45 var(--font)',
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  '.remark.subtitle': { color: 'var(--ink-teal)' },
  '.remark button': {
    minHeight: 'var(--small-target)',
    padding: '0.2em 0.75em',
    border: 'none',
    borderRadius: '0.375rem',
    background: 'var(--ink)',
    color: 'var(--surface)',
    font: 'inherit',
    fontWeight: '600',
    cursor: 'pointer',
  },
  '.faulty': { textDecoration: 'underline wavy var(--bad)', textDecorationSkipInk: 'none' },
  '.error': { backgroundColor: 'var(--bad-surface)', color: 'var(--bad)' },
  '.warning': { backgroundColor: 'var(--warn-surface)', color: 'var(--warn)' },
});

/** Only the numbers of the lines, on the ground of the text. */
export const plainGutter = EditorView.theme({
  // A lesson's editor is small, so the help for the field under the cursor takes room only while it is used.
  '&:not(.cm-focused) .cm-panels': { display: 'none' },
  '@media (max-width: 599px)': { '.field': { display: 'none' } },
  '&.cm-editor .cm-gutters': { paddingLeft: 'var(--space-2)', backgroundColor: 'var(--surface)', borderRight: '0' },
  '&.cm-editor .cm-lineNumbers .cm-gutterElement': { paddingRight: 'var(--space-2)' },
  '&.cm-editor .cm-activeLineGutter': { backgroundColor: 'transparent' },
});
