import { useStore } from 'zustand';
import { useSession } from '../../session/context.ts';
import { type LessonState, lessonStore } from './store.ts';

export const useLesson = <T>(read: (state: LessonState) => T): T => useStore(lessonStore(useSession()), read);
