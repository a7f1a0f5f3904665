import { findingLines } from '../observe/finding-lines/finding-lines.ts';

/** Which lines of the user's files the findings are about, and how to correct them. */
export default { findingLines };
