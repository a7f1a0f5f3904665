/** The two data scripts that a build has for each of Orrery's own lessons. scripts/build/lesson-scripts.ts writes them. */

/** Inside `assets/`. */
export const LESSONS_FOLDER = 'lessons';

/** The first holds the lesson, or null if Orrery no longer has it. It is the basis of the second. */
export const scriptsOfLesson = (id: string, hash: string): { readonly present: string; readonly released: string } => ({
  present: `${LESSONS_FOLDER}/${id}.${hash}.js`,
  released: `${LESSONS_FOLDER}/${id}.${hash}.released.js`,
});
