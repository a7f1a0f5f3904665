/** For a beginner's editor: indents what is pasted, and offers to correct a mistake at the press of a button. */
import { EditorState, type Extension, Facet, StateEffect, StateField, type TransactionSpec } from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin } from '@codemirror/view';
import type { Session } from '../../session/session.ts';
import type { Definitions } from './fields.ts';
import { definitionsOf } from './manifest-help.ts';
import { withPasted } from './placing.ts';
import { RemarkWidget } from './remark-widget.ts';
import { type Repair, repairOf } from './repairs.ts';

const CHECK_AFTER_MS = 900;
/** A beginner's file is short, and the search for a place takes more than linear time. */
const MOST_LINES = 500;

const setRepair = StateEffect.define<Repair | undefined>();

/** It holds a whole text, so any change outdates it. */
const offered = StateField.define<Repair | undefined>({
  create: () => undefined,
  update(repair, { effects, docChanged }) {
    for (const effect of effects) if (effect.is(setRepair)) return effect.value;
    return docChanged ? undefined : repair;
  },
});

const drawn = EditorView.decorations.compute([offered], (state) => {
  const repair = state.field(offered);
  if (repair === undefined) return Decoration.none;
  const { to, text } = state.doc.line(repair.line + 1);
  const run = (view: EditorView): void => {
    view.dispatch({ ...changeTo(view.state, repair.lines.join('\n')), filter: false });
    view.focus();
  };
  const message = repair.message.replace(/`([^`]*)`/g, '“$1”');
  const widget = new RemarkWidget({ message, severity: 'warning', action: { label: repair.label, run } });
  return Decoration.set([
    Decoration.mark({ class: 'faulty' }).range(to - text.trimStart().length, to),
    Decoration.widget({ widget, block: true, side: 1 }).range(to),
  ]);
});

/** Replaces only the part that differs, which keeps the marks and the scroll position. */
function changeTo({ doc }: EditorState, text: string, cursor?: number): TransactionSpec {
  const old = doc.toString();
  let from = 0;
  let kept = 0;
  const most = Math.min(old.length, text.length);
  while (from < most && old[from] === text[from]) from++;
  while (from + kept < most && old.at(-1 - kept) === text.at(-1 - kept)) kept++;
  const end = text.length - kept;
  return {
    changes: { from, to: old.length - kept, insert: text.slice(from, end) },
    selection: { anchor: cursor ?? end },
    scrollIntoView: true,
    userEvent: 'input.paste',
  };
}

const checker = Facet.define<(view: EditorView) => Promise<Repair | undefined>>();

/** Looks for a repair without waiting for a pause in the typing. */
export const offerRepair = async (view: EditorView): Promise<Repair | undefined> =>
  view.state.facet(checker)[0]?.(view);

/** `onMistake` hears the sentence of each repair that is offered, and undefined when there is none. */
export function repairHelp(session: Session, onMistake: (message: string | undefined) => void): Extension {
  let definitions: Definitions | undefined;
  const check = async (view: EditorView): Promise<Repair | undefined> => {
    definitions = await definitionsOf(session);
    const { doc } = view.state;
    const repair = definitions && doc.lines <= MOST_LINES ? repairOf(definitions, doc.toString()) : undefined;
    onMistake(repair?.message);
    if (repair === undefined || view.state.field(offered) !== undefined) return repair;
    const isNear = view.hasFocus && Math.abs(doc.lineAt(view.state.selection.main.head).number - repair.line) < 10;
    const sight = isNear ? [EditorView.scrollIntoView(doc.line(repair.line + 1).to, { yMargin: 60 })] : [];
    view.dispatch({ effects: [setRepair.of(repair), ...sight] });
    return repair;
  };
  const checking = ViewPlugin.define((view) => {
    // A mistake that the file comes with is the lesson's exercise, so it is left alone until the reader acts.
    void definitionsOf(session).then((known) => {
      definitions ??= known;
    });
    let timer: ReturnType<typeof setTimeout> | undefined;
    return {
      update({ docChanged, transactions }) {
        if (!docChanged) return;
        clearTimeout(timer);
        const isPasted = transactions.some((one) => one.isUserEvent('input.paste'));
        timer = setTimeout(() => void check(view), isPasted ? 0 : CHECK_AFTER_MS);
      },
      destroy: () => clearTimeout(timer),
    };
  });
  const pasting = EditorState.transactionFilter.of((transaction) => {
    const { startState, changes, newDoc } = transaction;
    const isPaste = transaction.isUserEvent('input.paste');
    // A phone's keyboard types what it pastes.
    if (!(isPaste || transaction.isUserEvent('input.type')) || newDoc.lines > MOST_LINES) return transaction;
    const { from, to } = startState.selection.main;
    const pasted = newDoc.sliceString(from, Math.max(from, to + changes.newLength - changes.length));
    const rest = startState.sliceDoc(0, from) + startState.sliceDoc(to);
    const isAtCursor = newDoc.toString() === rest.slice(0, from) + pasted + rest.slice(from);
    const fitted =
      definitions && isAtCursor && (isPaste || pasted.trim().includes('\n'))
        ? withPasted(definitions, rest, from, pasted)
        : undefined;
    return fitted ? changeTo(startState, fitted.text, fitted.cursor) : transaction;
  });
  return [offered, drawn, checker.of(check), checking, pasting];
}
