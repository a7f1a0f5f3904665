import { spoken } from '../../../words/spoken.ts';

export const TEXT = spoken('terminal', {
  terminal: (id: string) => `Terminal ${id}`,
  terminals: 'Terminals',
  output: 'What the terminal has shown',
  input: 'Command line',
  hint: 'type a command, or help',
  another: 'Another terminal',
  stop: 'Ctrl-C',
  stopHint: 'Stop what runs',
  help: 'Tab completes a word. On an empty line, or after Escape, it leaves the terminal.',
  more: (count: number) => `and ${count} more`,
  tooLong: (megabytes: string) =>
    `Nothing was pasted: the text has ${megabytes} MB, and the terminal takes 1 MB at a time.`,
  run: 'Run in the terminal',
  runLine: (line: string) => `Run in the terminal: ${line}`,
  editing: (path: string) => `Editing ${path}`,
  save: 'Save and close',
  saveKeys: 'Ctrl+Enter',
  discard: 'Close without saving',
  wantsDownload: (url: string) => `The command waits for ${url}`,
  download: 'Fetch it',
} as const);
