import type { Tables } from '../../tables.ts';
import { decimal } from '../words/grammar.ts';

export const TABLES: Tables = {
  terminal: {
    terminal: (id) => `Terminal ${id}`,
    terminals: 'Terminals',
    output: 'Ausgabe des Terminals',
    input: 'Befehlszeile',
    hint: 'tipp einen Befehl oder help',
    another: 'Neues Terminal',
    stop: 'Strg-C',
    stopHint: 'Befehl abbrechen',
    help: 'Tab vervollständigt ein Wort. In einer leeren Zeile oder nach Escape verlässt es das Terminal.',
    more: (n) => `und ${n} mehr`,
    tooLong: (megabytes) =>
      `Nichts eingefügt: Der Text hat ${decimal(megabytes)} MB, das Terminal nimmt 1 MB auf einmal.`,
    run: 'Im Terminal ausführen',
    runLine: (line) => `Im Terminal ausführen: ${line}`,
    editing: (path) => `${path} bearbeiten`,
    save: 'Speichern und schließen',
    saveKeys: 'Strg+Enter',
    discard: 'Verwerfen',
    wantsDownload: (url) => `Der Befehl wartet auf ${url}`,
    download: 'Abrufen',
  },
};
