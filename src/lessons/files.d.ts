/** A lesson file, read and checked by the build (scripts/lesson-files.ts). */
declare module '*.yaml?lesson' {
  const lesson: import('../model/lessons/lesson.ts').Lesson;
  export default lesson;
}
