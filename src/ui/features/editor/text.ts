import { spoken } from '../../../words/spoken.ts';
import type { Unreadable } from './decode-text.ts';

/** What the editor says. */
export const TEXT = spoken('editor', {
  manifest: 'Manifest',
  placeholder: 'Paste a manifest, drop a file, or take an example.',
  apply: 'Apply',
  applyKeys: 'Ctrl+Enter',
  playLesson: 'Play the lesson',
  applying: 'Applying…',
  next: 'You have applied again meanwhile: that follows as soon as this one is answered.',
  paused: 'The clock is paused. Press Play or Step, and the API server answers.',
  open: 'Open a file…',
  examples: 'Examples',
  openExample: 'Open',
  result: 'Result',
  restore: 'Bring back my text',
  line: (line: number) => `line ${line}`,
  goTo: (line: number) => `Go to line ${line}`,
  nothing: 'There is nothing to apply: the text is empty.',
  unreadable: 'The text cannot be read. Nothing was applied.',
  verbs: { created: 'created', configured: 'configured', unchanged: 'unchanged', failed: 'refused' },
  summary: (done: number, failed: number) =>
    failed === 0 ? `${done} applied` : `${done} applied, ${failed} refused and left unchanged`,
  warning: 'Warning',
  tooBig: (name: string) => `${name} is larger than 8 MiB, which is more than one apply may have.`,
  unreadableFile: (name: string, why: Unreadable) => {
    if (why === 'binary') return `${name} is no text, or UTF-16 without its mark. Save it as UTF-8.`;
    if (why === 'utf-32') return `${name} is UTF-32, which kubectl does not read. Save it as UTF-8.`;
    const byte = `0x${why.byte.toString(16).toUpperCase()}`;
    return `${name} is not UTF-8: line ${why.line} has a byte ${byte}, which is “${why.looksLike}” in Windows-1252. Save it as UTF-8.`;
  },
  dropHere: 'Drop manifests to open them',
  documentation: 'Documentation',
} as const);
