import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';
import { isLessonText } from '../../kit/lesson-signs.ts';
import { lessonSupport } from '../../session/guide.ts';
import type { Session } from '../../session/session.ts';
import { editorStore } from './editor-store.ts';

const CHECK_AFTER_MS = 700;

/** While the text is a lesson, its schema completes it. */
export async function completeLesson(context: CompletionContext): Promise<CompletionResult | null> {
  const word = context.matchBefore(/\w[\w-]*/);
  if (!isLessonText(context.state.sliceDoc(0, 4_000)) || (word === null && !context.explicit)) return null;
  return {
    from: word?.from ?? context.pos,
    options: (await lessonSupport()?.offersAfter(context.state.sliceDoc(0, context.pos))) ?? [],
    validFor: /^[\w-]*$/,
  };
}

/** While the text is a lesson, its mistakes are shown as it is written. */
export const lessonChecker = (session: Session): Extension =>
  ViewPlugin.define((view) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const check = async (): Promise<void> => {
      const mistakes = (await lessonSupport()?.mistakesIn(view.state.doc.toString())) ?? [];
      editorStore(session).setState({ remarks: mistakes.map((mistake) => ({ ...mistake, severity: 'error' })) });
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
