/** Whether the page's address asks for a lesson; what reads it is loaded only then. */
export const namesLesson = (): boolean => /[?#&]lesson=/.test(location.search + location.hash);
