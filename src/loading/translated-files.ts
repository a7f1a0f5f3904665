/** The code of the translation that a file of the built site belongs to, by its path. */
export function languageOfFile(path: string): string | undefined {
  const code = /^(?:languages\/|learn\/(?=\w+\/)(?:stills\/)?|embed-stills\/)([a-z]{2})\b/.exec(path)?.[1];
  return code === 'en' ? undefined : code;
}
