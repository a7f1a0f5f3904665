/** Shows below each line what the running controller has logged there or why it failed there, and which fields its schemas do not allow. */
import { type Extension, StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, ViewPlugin } from '@codemirror/view';
import { splitKey } from '../../../model/objects/keys.ts';
import { awaitedCode, codeId, operatorsIn } from '../../../model/operators.ts';
import type { Session } from '../../session/session.ts';
import type { Definitions } from './fields.ts';
import { type Block, blocksIn } from './js-blocks.ts';
import { mistakesOfChildren } from './js-children.ts';
import { unknownFieldsIn } from './js-fields.ts';
import { TEXT } from './js-text.ts';
import { RemarkWidget } from './remark-widget.ts';
import { rememberLast } from './remember-last.ts';
import { scrollToLineAt } from './scroll.ts';

const LOOK_EVERY_MS = 400;
const MOST_SCROLLS = 5;

interface Said {
  readonly line: number;
  readonly severity: 'error' | 'warning' | 'log';
  readonly message: string;
}

/** Only a process that runs exactly this code has something to say about its lines. */
function saidOf({ mirror }: Session, blocks: readonly Block[]): Said[] {
  const operators = operatorsIn(mirror);
  return (operators.length === 0 ? [] : blocks).flatMap((block): Said | Said[] => {
    if (operators.some(({ view }) => awaitedCode(mirror, view) === codeId(block.code)))
      return { line: block.line, severity: 'log', message: TEXT.awaited };
    const { problems = [], printed = [] } = operators.find(({ view }) => view.code === codeId(block.code))?.view ?? {};
    const lineOf = (line = 1): number => block.line + Math.min(line, block.code.split('\n').length) - 1;
    return [
      ...printed.map(
        ({ text, line = printed.at(-2)?.line }): Said => ({ line: lineOf(line), severity: 'log', message: text }),
      ),
      ...problems.map(({ text, line, parent }): Said => {
        const message = parent === undefined ? text : `${splitKey(parent).name}: ${text}`;
        return { line: lineOf(line), severity: 'error', message };
      }),
    ];
  });
}

const warningsOf = (definitions: Definitions, blocks: readonly Block[]): Said[] =>
  blocks.flatMap((block) =>
    [...unknownFieldsIn(definitions, block.code), ...mistakesOfChildren(definitions, block.code)].map(
      ({ line, message }): Said => ({ line: block.line + line - 1, severity: 'warning', message }),
    ),
  );

const setSaid = StateEffect.define<readonly Said[]>();

const shown = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(before, { effects, changes, state }) {
    const said = effects.find((effect) => effect.is(setSaid))?.value as readonly Said[] | undefined;
    const below = (one: Said) =>
      Decoration.widget({ widget: new RemarkWidget(one), block: true, side: 1 }).range(state.doc.line(one.line).to);
    return said ? Decoration.set(said.map(below), true) : before.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

export const remarks = (session: Session, known: () => Promise<Definitions>): Extension => [
  shown,
  ViewPlugin.define((view) => {
    let before: readonly Said[] | undefined;
    let definitions: Definitions = {};
    const blocksOf = rememberLast((doc: Text) => blocksIn(doc.toString()));
    const warnings = rememberLast(warningsOf);
    let unrevealed: number | undefined;
    let scrolls = 0;
    const timer = setInterval(() => {
      // While CodeMirror makes room for a remark, it holds the visible lines in place. So this comes one turn later,
      // and again if a slow page has undone it.
      const at = Math.min(unrevealed ?? 0, view.state.doc.length);
      const isRevealed = scrolls > 0 && view.viewport.from <= at && at <= view.viewport.to;
      if (unrevealed !== undefined && !isRevealed && scrolls++ < MOST_SCROLLS) scrollToLineAt(view, at);
      else [unrevealed, scrolls] = [undefined, 0];
      void known().then((now) => {
        definitions = now;
      });
      const { doc, selection } = view.state;
      const blocks = blocksOf(doc);
      // The line with the cursor may still be half written.
      const edited = view.hasFocus ? doc.lineAt(selection.main.head).number : undefined;
      const said = [...saidOf(session, blocks), ...warnings(definitions, blocks).filter(({ line }) => line !== edited)];
      if (view.composing || JSON.stringify(said) === JSON.stringify(before)) return;
      const news = said.find(
        ({ severity, message }) => severity === 'error' && !before?.some((one) => one.message === message),
      );
      before = said;
      view.dispatch({ effects: setSaid.of(said) });
      if (news) [unrevealed, scrolls] = [doc.line(news.line).from, 0];
    }, LOOK_EVERY_MS);
    return { destroy: () => clearInterval(timer) };
  }),
];
