/** Whether the page's address asks for a lesson; what reads it is loaded only then. */
export const namesLesson = (): boolean => /[?#&](lesson|homework)=/.test(location.search + location.hash);

/** Whether a text means to be a lesson rather than a manifest. */
export const isLessonText = (text: string): boolean => /^(lesson|stops):/m.test(text);
