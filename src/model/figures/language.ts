/**
 * The code in a figure's line `lang`, unless that is English. It is found without a YAML parser, because a page loads
 * the language before the engine. `readFigure` checks that there is such a language.
 */
export const languageNamedIn = (text: string): string | undefined =>
  /^lang *:\W*(?!en)([a-z]{2})/m.exec(text.toLowerCase())?.[1];
