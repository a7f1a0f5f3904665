import { useStore } from 'zustand';
import { type LessonState, lessonStore } from './store.ts';

export const useLesson = <T>(read: (state: LessonState) => T): T => useStore(lessonStore, read);
