import { EXAMPLES } from '../../../examples/index.ts';
import { type Read, readLesson } from '../../../lessons/read/read.ts';

export { lineIn } from '../../../runs/schema/read.ts';

/** Reads a lesson's text; it may apply the examples by the names of their files. */
export const read = (text: string): Read => readLesson(text, EXAMPLES);
