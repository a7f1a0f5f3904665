/** Two rows of buttons below the editor of a touch screen: what fits the cursor's line, and the keys that YAML needs. */
import { deleteLine, indentLess, indentMore, undo } from '@codemirror/commands';
import type { Extension } from '@codemirror/state';
import { type Command, Decoration, EditorView, showPanel } from '@codemirror/view';
import { codeInTask, numbersInTask } from '../../kit/task-words.ts';
import type { Session } from '../../session/session.ts';
import { breakLine, definitionsOf } from './manifest-help.ts';
import { objectsIn, tapOffersAt } from './tap-offers.ts';
import { TEXT } from './text.ts';

const lineOf = ({ state }: EditorView) => state.doc.lineAt(state.selection.main.head);

function rewrite(view: EditorView, text: string): boolean {
  const { from, to } = lineOf(view);
  view.dispatch({
    changes: { from, to, insert: text },
    selection: { anchor: from + text.length },
    scrollIntoView: true,
  });
  return true;
}

const addLine: Command = (view) => {
  view.dispatch({ selection: { anchor: lineOf(view).to } });
  return breakLine(view);
};

const BEFORE_VALUE = /^[ -]*[\w./-]+: (?= *\S)/;

/** Removes the line's value, or the line if it has none. */
const erase: Command = (view) => {
  const head = BEFORE_VALUE.exec(lineOf(view).text)?.[0];
  return head === undefined ? deleteLine(view) : rewrite(view, head);
};

/** The dash takes the place of the last level of indentation, so that the line's key stays in its column. */
const beginEntry: Command = (view) => rewrite(view, lineOf(view).text.replace(/^( *?)(?: {2})?(?! |- )/, '$1- '));

const KEYS = [
  ['newLine', 'M13 3v6H3m3-3L3 9l3 3', addLine],
  ['outdent', 'M2 3v10m12-5H5m3-3L5 8l3 3', indentLess],
  ['indent', 'M14 3v10M2 8h9M8 5l3 3-3 3', indentMore],
  ['entry', 'M4 8h8', beginEntry],
  ['erase', 'M5.5 3.5H14v9H5.5L1.5 8zM7.5 6l4 4m0-4-4 4', erase],
  ['undo', 'M5.5 3 2.5 6l3 3m-3-3h7a3.5 3.5 0 0 1 0 7H6', undo],
] as const;

function buttonOf(content: string | Element, run: () => void): HTMLButtonElement {
  const button = Object.assign(document.createElement('button'), { type: 'button', onclick: run });
  button.append(content);
  return button;
}

function iconOf(d: string): Element {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  svg.setAttribute('viewBox', '0 0 16 16');
  svg.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'path')).setAttribute('d', d);
  return svg;
}

const rowOf = (className: string, ariaLabel: string): HTMLElement =>
  Object.assign(document.createElement('div'), { className, role: 'group', ariaLabel });

const REPLACED = Decoration.mark({ class: 'replaced' });

/** The value in the cursor's line, whose place an offer takes. */
const replacedValue = EditorView.decorations.compute(['doc', 'selection'], ({ doc, selection }) => {
  const { from, to, text } = doc.lineAt(selection.main.head);
  const head = BEFORE_VALUE.exec(text)?.[0];
  return Decoration.set(head === undefined ? [] : REPLACED.range(from + head.length, to));
});

const OFFER_COLOUR = 'color-mix(in srgb, var(--brand) 14%, var(--surface))';

const LOOK = EditorView.theme({
  '&.cm-editor.cm-editor .cm-panels': { display: 'block' },
  '.offers, .keys': { display: 'flex', gap: '0.375rem', height: '2.75rem', padding: '0 0.5rem' },
  '.offers': { marginTop: '0.25rem', overflowX: 'auto', scrollbarWidth: 'none' },
  '.offers:empty': { display: 'none' },
  '.offers button, .keys button': { minWidth: '2.75rem', border: '0', background: 'none', color: 'var(--ink)' },
  '.offers button': {
    flex: 'none',
    padding: '0 0.75rem',
    borderRadius: 'var(--radius-m)',
    background: OFFER_COLOUR,
    font: 'var(--text-l) var(--mono)',
  },
  '&:has(.offers button) .replaced': {
    borderRadius: '0.25rem',
    outline: '2px solid var(--brand)',
    outlineOffset: '1px',
    background: OFFER_COLOUR,
  },
  '.keys button': { flex: '1' },
  '.keys svg': {
    width: '1.25rem',
    fill: 'none',
    stroke: 'currentcolor',
    strokeWidth: '1.4',
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  },
});

export const touchKeys = (session: Session): Extension => [
  LOOK,
  replacedValue,
  showPanel.of((view) => {
    const offers = rowOf('offers', TEXT.touch.offers);
    const keys = rowOf('keys', TEXT.touch.keys);
    for (const [name, path, run] of KEYS)
      keys.append(
        Object.assign(
          buttonOf(iconOf(path), () => run(view)),
          { ariaLabel: TEXT.touch[name] },
        ),
      );
    const dom = document.createElement('div');
    dom.append(offers, keys);
    // A tap neither opens nor closes the keyboard.
    dom.addEventListener('mousedown', (event) => event.preventDefault());
    const offer = async (): Promise<void> => {
      const definitions = await definitionsOf(session);
      const sources = { definitions, ...objectsIn(session.mirror), code: codeInTask(), numbers: numbersInTask() };
      const all = tapOffersAt(view.state.doc.toString(), lineOf(view).to, sources);
      offers.replaceChildren(...all.map(({ label, line }) => buttonOf(label, () => rewrite(view, line))));
      offers.scrollLeft = 0;
    };
    void offer();
    return { dom, update: ({ selectionSet, docChanged }) => void ((selectionSet || docChanged) && offer()) };
  }),
];
