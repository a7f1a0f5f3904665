/** What a task has told the reader so far. A touch screen offers it for tapping, which gives nothing away. */

const textsOf = (selector: string): string[] =>
  [...document.querySelectorAll(`[data-task] :is(${selector})`)].map((one) => one.textContent);

/** Its pieces of code, line by line. Comparisons with Docker are left out. */
export const codeInTask = (): string[] =>
  textsOf('code, pre')
    .flatMap((text) => text.split('\n'))
    .map((line) => line.replace(/^\$ /, '').trim())
    .filter((line) => line !== '' && !line.startsWith('docker'));

export const numbersInTask = (): string[] =>
  textsOf('h2, p, li').flatMap((text) => text.match(/(?<![\w.:-])\d+(?![\w:-]|\.\d)/g) ?? []);

/** The reader has to put something else in the place of such a word. */
export const isPlaceholder = (word: string): boolean =>
  /…|<.*>|(^|[/=])(NAME|NAMESPACE|POD|NODE|VERB|TYPE)$/.test(word);
