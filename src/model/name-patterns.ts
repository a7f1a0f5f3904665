/** For recognising software by the names of workloads and images. */

/** Matches a name that has one of these words, which are separated by spaces, as a whole word. */
export const anyWord = (words: string): RegExp =>
  new RegExp(`(?:^|[^a-z])(?:${words.replaceAll(' ', '|')})(?:[^a-z]|$)`);

/** Without its registry and its tag. */
export const imageNameOf = (image = ''): string => image.replace(/^.*\/|[:@][^/]*$/g, '');
