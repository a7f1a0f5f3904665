import { createStore } from 'zustand/vanilla';

/** What the page says about an act of its own, until it could be read. */
export const said = createStore<{ readonly text: string | undefined }>(() => ({ text: undefined }));

/** Real time for the eye to find a sentence, and for each of its words. */
const FOUND_MS = 2_000;
const WORD_MS = 350;

let timer: ReturnType<typeof setTimeout> | undefined;

export function say(text: string): void {
  clearTimeout(timer);
  said.setState({ text });
  timer = setTimeout(() => said.setState({ text: undefined }), FOUND_MS + WORD_MS * text.split(' ').length);
}
