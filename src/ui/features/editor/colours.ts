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
    fontSize: 'var(--text-code, var(--text-s))',
  },
  '&.cm-focused': { outline: 'none' },
  // An outline would lie below the gutter and the panel.
  '&.cm-focused::after': {
    content: '""',
    position: 'absolute',
    zIndex: '250',
    inset: '0',
    border: '1px solid var(--brand-line)',
    pointerEvents: 'none',
  },
  '.cm-scroller': {
    fontFamily: 'var(--mono)',
    fontVariantLigatures: 'none',
    lineHeight: '1.5',
    containerType: 'inline-size',
  },
  '.cm-content': { padding: 'var(--space-2) 0', caretColor: 'var(--ink)' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '.cm-gutters.cm-gutters-before': { backgroundColor: 'var(--surface)', color: 'var(--ink-faint)', border: '0' },
  '.cm-lineNumbers .cm-gutterElement': {
    minWidth: '2.875rem',
    padding: '0 0.625rem 0 var(--space-2)',
    fontSize: 'var(--text-xs)',
    lineHeight: 'calc(1.5 * var(--text-code, var(--text-s)))',
  },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'transparent' },
  '&.cm-focused :where(.cm-activeLine, .cm-activeLineGutter):where(:not(.culprit, .evidence, .marked, .linked))': {
    backgroundColor: 'color-mix(in srgb, var(--brand) 6%, transparent)',
  },
  '&.cm-focused .cm-activeLineGutter': { color: 'var(--ink)' },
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
  // The help for the field under the cursor takes room only while it is used.
  '&:not(.cm-focused) .cm-panels': { display: 'none' },
  // It has a fixed height, so that the text above it does not jump as the cursor moves.
  '.field': {
    boxSizing: 'content-box',
    height: '2.8em',
    padding: 'var(--space-1) var(--space-4)',
    overflow: 'hidden',
    alignContent: 'center',
    color: 'var(--ink-soft)',
    font: 'var(--text-xs) / 1.4 var(--font)',
  },
  '.field b': { marginRight: '0.5em', color: 'var(--ink)', fontFamily: 'var(--mono)', fontWeight: '600' },
  '.cm-line[data-count]:not([data-note])::after': {
    content: 'attr(data-count)',
    float: 'right',
    position: 'sticky',
    right: 'var(--space-2)',
    // A float that is taller than its line would push the text of the next lines aside.
    margin: '0 var(--space-2) -0.5em 0',
    textIndent: '0',
    color: 'var(--focus)',
    font: 'var(--weight-medium) var(--text-xs) / 1.6 var(--font)',
  },
  // At the edge of a narrow editor, the count would lie over its line.
  '@container (width < 30rem)': {
    '.cm-line[data-count]:not([data-note])::after': {
      float: 'none',
      display: 'inline-block',
      position: 'static',
      margin: '0 0 0 1em',
    },
  },
  // The tint is transparent, because the selection is drawn below the lines.
  '.culprit': { '--tone': 'var(--bad)' },
  '.evidence': { '--tone': 'var(--focus)' },
  '.culprit, .evidence': { backgroundColor: 'color-mix(in srgb, var(--tone) 9%, transparent)' },
  '.cm-gutterElement:is(.culprit, .evidence)': { color: 'var(--ink-soft)' },
  // It stays in sight at the end of a long line.
  '.cm-line[data-note]::after': {
    content: 'attr(data-note)',
    position: 'sticky',
    right: '0',
    display: 'inline-block',
    padding: '0 var(--space-2) 0 var(--space-3)',
    backgroundColor: 'color-mix(in srgb, var(--tone) 9%, var(--surface))',
    color: 'var(--tone)',
    font: 'var(--weight-strong) var(--text-xs) / 1.4 var(--font)',
    textIndent: '0',
  },
  '.key, .keyword': { color: 'var(--focus)' },
  '.comment': { color: 'var(--ink-faint)', fontStyle: 'italic' },
  '.string': { color: 'var(--ink-green)' },
  '.number': { color: 'var(--ink-green)' },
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

/** A lesson's editor is small, and on a phone it has no room for the help below the text. */
export const beginnerTheme = EditorView.theme({
  '@media (max-width: 599px)': { '.field': { display: 'none' } },
  '&.cm-editor .cm-content': { padding: 'var(--space-1) 0' },
  '&.cm-editor .cm-lineNumbers .cm-gutterElement': { minWidth: '0', paddingRight: 'var(--space-2)' },
});
