/** Tints the lines that findings are about, and writes a few words at their ends. */
import { RangeSet, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, GutterMarker, gutterLineClass } from '@codemirror/view';
import type { FindingLine } from '../../../model/protocol/finding-lines.ts';
import { findingLinesStore } from '../../session/diagnosis/finding-lines.ts';
import type { Session } from '../../session/session.ts';
import { tabAt } from './laptop-files.ts';
import { scrollToLineAt } from './scroll.ts';
import { isEdited } from './tabs.ts';
import { TEXT } from './text.ts';

const setLines = StateEffect.define<readonly FindingLine[]>();

const classOf = ({ note }: FindingLine): string => (note === 'hasLabel' ? 'evidence' : 'culprit');

const wordsOf = ({ note, count = 0 }: FindingLine): string =>
  note === 'hasLabel' ? TEXT.hasLabel(count) : TEXT.notes[note];

class Tint extends GutterMarker {
  constructor(override readonly elementClass: string) {
    super();
  }
}

interface Marks {
  readonly lines: DecorationSet;
  readonly numbers: RangeSet<GutterMarker>;
}

const marks = StateField.define<Marks>({
  create: () => ({ lines: Decoration.none, numbers: RangeSet.empty }),
  update({ lines, numbers }, { effects, changes, newDoc: doc }) {
    const given = effects.find((effect) => effect.is(setLines))?.value as readonly FindingLine[] | undefined;
    if (given === undefined) return { lines: lines.map(changes), numbers: numbers.map(changes) };
    // The first finding of a line is the most harmful one.
    const shown = given.filter(
      (one, i) => one.line <= doc.lines && given.findIndex(({ line }) => line === one.line) === i,
    );
    const decorate = (one: FindingLine): Decoration =>
      Decoration.line({ class: classOf(one), attributes: { 'data-note': wordsOf(one) } });
    return {
      lines: Decoration.set(
        shown.map((one) => decorate(one).range(doc.line(one.line).from)),
        true,
      ),
      numbers: RangeSet.of(
        shown.map((one) => new Tint(classOf(one)).range(doc.line(one.line).from)),
        true,
      ),
    };
  },
  provide: (field) => [
    EditorView.decorations.from(field, ({ lines }) => lines),
    gutterLineClass.from(field, ({ numbers }) => numbers),
  ],
});

/** Keeps the marks of a file up to date, until the returned function is called. */
export function markFindings(session: Session, path: string, view: EditorView): () => void {
  if (view.state.field(marks, false) === undefined) view.dispatch({ effects: StateEffect.appendConfig.of(marks) });
  let revealed: string | undefined;
  const show = (): void => {
    const { lines, tabs } = findingLinesStore(session).getState();
    const tab = tabAt(session, path);
    // Until the lines of a newer text are known, the marks move with the typing.
    if (tab === undefined || tab.text !== tabs.find((one) => one.path === path)?.text) return;
    const own = lines.filter((line) => line.path === path);
    const [first] = own;
    const isNew = first !== undefined && first.finding !== revealed;
    revealed = first?.finding;
    // The text does not scroll away from somebody who is typing.
    const scrolls = isNew && !(view.hasFocus && isEdited(tab));
    view.dispatch({ effects: setLines.of(own) });
    if (!scrolls) return;
    const { doc } = view.state;
    const startOf = ({ line }: FindingLine): number => doc.line(Math.min(line, doc.lines)).from;
    scrollToLineAt(view, startOf(first), startOf(own.findLast(({ finding }) => finding === first.finding) ?? first));
  };
  show();
  return findingLinesStore(session).subscribe(show);
}
