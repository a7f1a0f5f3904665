/** Writes at the end of a selector's lines how many pods they match. */
import type { EditorState, Extension, Text } from '@codemirror/state';
import { Decoration, type DecorationSet, type EditorView, ViewPlugin } from '@codemirror/view';
import { matchesAll } from '../../../model/api/selectors.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Session } from '../../session/session.ts';
import { type SelectorLine, selectorLines } from './selector-lines.ts';
import { TEXT } from './text.ts';

const MOST_CHARACTERS = 50_000;
const COUNT_EVERY_MS = 1_000;

const known = new WeakMap<Text, readonly SelectorLine[]>();

export function selectorLinesOf({ doc }: EditorState): readonly SelectorLine[] {
  if (!known.has(doc)) known.set(doc, doc.length > MOST_CHARACTERS ? [] : selectorLines(doc.toString()));
  return known.get(doc) ?? [];
}

/** The keys of the pods in a selector's namespace, and of those that it matches. Pods that a lesson hides count only if they match. */
export function podsFor({ mirror, view }: Session, { namespace, labels }: SelectorLine) {
  const isThere = (key: string): boolean =>
    splitKey(key).namespace === namespace && mirror.object(key)?.metadata.deletionTimestamp === undefined;
  const shown = (view.getState().narrow?.(mirror) ?? mirror).keysOfKind('Pod').filter(isThere);
  const matching = mirror
    .keysOfKind('Pod')
    .filter((key) => isThere(key) && matchesAll(labels, mirror.object(key)?.metadata.labels));
  return { all: [...new Set([...shown, ...matching])], matching };
}

function counts(session: Session, { state, hasFocus }: EditorView, isAlways: boolean): DecorationSet {
  const cursor = isAlways || hasFocus ? state.doc.lineAt(state.selection.main.head).number : undefined;
  const lines = selectorLinesOf(state).filter((one) => (isAlways && one.isWhole) || one.line === cursor);
  return Decoration.set(
    lines.map((selector) => {
      const { all, matching } = podsFor(session, selector);
      const count = (selector.isWhole ? TEXT.fields.podsMatch : TEXT.fields.podsHave)(matching.length, all.length);
      return Decoration.line({ attributes: { 'data-count': count } }).range(state.doc.line(selector.line).from);
    }),
  );
}

/** Unless `isAlways`, only the line with the cursor has its count. */
export const selectorCounts = (session: Session, isAlways: boolean): Extension =>
  ViewPlugin.define(
    (view) => {
      let revision = session.mirror.etcdRevision;
      const timer = setInterval(() => {
        if (revision === session.mirror.etcdRevision || view.composing || selectorLinesOf(view.state).length === 0)
          return;
        revision = session.mirror.etcdRevision;
        view.dispatch({});
      }, COUNT_EVERY_MS);
      return {
        decorations: counts(session, view, isAlways),
        update() {
          this.decorations = counts(session, view, isAlways);
        },
        destroy: () => clearInterval(timer),
      };
    },
    { decorations: (plugin) => plugin.decorations },
  );
