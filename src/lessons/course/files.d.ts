/** A lesson file, read and checked by the build (scripts/texts/lesson-files.ts). */
declare module '*.yaml?lesson' {
  const lesson: import('../format/lesson.ts').Lesson;
  export default lesson;
}

/** The lessons of Learn, in English. */
declare module '*course.ts?titles' {
  const titles: readonly { readonly id: string; readonly title: string; readonly tagline?: string }[];
  export default titles;
}
