import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';
import type { Session } from '../../session/session.ts';
import { isLessonText } from '../lesson/recognise.ts';
import { editorStore } from './editor-store.ts';

const CHECK_AFTER_MS = 700;

/** While the text is a lesson, its schema completes it, and its mistakes are shown as it is written. */
export const lessonHelp = (session: Session): Extension => [
  autocompletion({ override: [(context) => complete(session, context)], icons: false }),
  checker(session),
];

async function complete(session: Session, context: CompletionContext): Promise<CompletionResult | null> {
  const word = context.matchBefore(/\w[\w-]*/);
  if (!editorStore(session).getState().isLesson || (word === null && !context.explicit)) return null;
  const { offersAfter } = await import('../../../lessons/completion.ts');
  return {
    from: word?.from ?? context.pos,
    options: offersAfter(context.state.sliceDoc(0, context.pos)),
    validFor: /^[\w-]*$/,
  };
}

const checker = (session: Session): Extension =>
  ViewPlugin.define((view) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const check = async (): Promise<void> => {
      const { read } = await import('../lesson/reading.ts');
      const result = read(view.state.doc.toString());
      editorStore(session).setState({
        remarks: 'mistakes' in result ? result.mistakes.map((mistake) => ({ ...mistake, severity: 'error' })) : [],
      });
    };
    const changed = (): void => {
      clearTimeout(timer);
      const isLesson = isLessonText(view.state.sliceDoc(0, 4_000));
      if (isLesson !== editorStore(session).getState().isLesson) editorStore(session).setState({ isLesson });
      if (isLesson) timer = setTimeout(check, CHECK_AFTER_MS);
    };
    changed();
    return { update: ({ docChanged }) => docChanged && changed(), destroy: () => clearTimeout(timer) };
  });
