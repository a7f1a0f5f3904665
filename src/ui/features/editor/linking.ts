/** Links the lines of a manifest with the objects in the picture, in both directions. */
import { type Extension, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, ViewPlugin } from '@codemirror/view';
import { pointingStore } from '../../session/pointing.ts';
import type { Session } from '../../session/session.ts';
import { type LineRange, linesThatMade, madeByLine } from './made-by.ts';
import { outlineStore } from './outline.ts';
import { podsFor, selectorLinesOf } from './selector-counts.ts';

const setLinked = StateEffect.define<LineRange | undefined>();
const LINKED = Decoration.line({ class: 'linked' });

const linkedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(lines, { effects, state: { doc }, docChanged }) {
    const effect = effects.find((one) => one.is(setLinked));
    if (effect === undefined) return docChanged ? Decoration.none : lines;
    const { first = 1, last = 0 }: Partial<LineRange> = effect.value ?? {};
    const count = Math.max(0, Math.min(last, doc.lines) - first + 1);
    return Decoration.set(Array.from({ length: count }, (_, i) => LINKED.range(doc.line(first + i).from)));
  },
  provide: (field) => EditorView.decorations.from(field),
});

export function linking(session: Session): Extension {
  const pointing = pointingStore(session);
  const pointAt = (view: EditorView, position: number | null): void => {
    const { outline } = outlineStore(session).getState();
    const line = position === null ? undefined : view.state.doc.lineAt(position).number;
    const selector = line === undefined ? undefined : selectorLinesOf(view.state).find((one) => one.line === line);
    const made = outline && line ? madeByLine(session.mirror, outline, line) : [];
    const keys = selector ? podsFor(session, selector).matching : made;
    const labels = selector && Object.entries(selector.labels).map((pair) => pair.join('='));
    const { fromEditor, labels: before } = pointing.getState();
    if (String(labels) !== String(before)) pointing.setState({ labels });
    if (keys.length !== fromEditor.size || keys.some((key) => !fromEditor.has(key)))
      pointing.setState({ fromEditor: new Set(keys) });
  };
  // Without a pointer, the cursor points.
  const pointAtCursor = (view: EditorView): void =>
    pointAt(view, view.hasFocus ? view.state.selection.main.head : null);
  const showLinesOf = (view: EditorView, key: string | undefined): void => {
    const { outline } = outlineStore(session).getState();
    const range = outline && key ? linesThatMade(session.mirror, outline, key) : undefined;
    const { doc } = view.state;
    // The text does not scroll away from somebody who is typing.
    const scroll =
      range && range.first <= doc.lines && !view.hasFocus
        ? [EditorView.scrollIntoView(doc.line(range.first).from, { y: 'start' })]
        : [];
    view.dispatch({ effects: [setLinked.of(range), ...scroll] });
  };
  const plugin = ViewPlugin.define(
    (view) => {
      const stop = pointing.subscribe(({ fromPicture }, before) => {
        if (fromPicture !== before.fromPicture) showLinesOf(view, fromPicture);
      });
      return {
        update(update) {
          // A paste leaves the cursor at its end, which the reader has not chosen.
          if (update.transactions.some((one) => one.isUserEvent('input.paste'))) pointAt(view, null);
          else if (update.selectionSet || update.focusChanged) pointAtCursor(view);
        },
        destroy() {
          stop();
          pointAt(view, null);
        },
      };
    },
    {
      eventObservers: {
        mousemove: ({ clientX: x, clientY: y }, view) => pointAt(view, view.posAtCoords({ x, y }, false)),
        mouseleave: (_, view) => pointAt(view, null),
      },
    },
  );
  return [linkedLines, plugin];
}
