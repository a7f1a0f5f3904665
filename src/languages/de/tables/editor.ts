import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  editor: {
    manifest: 'Manifest',
    placeholder: 'Füg ein Manifest ein, zieh eine Datei her oder nimm ein Beispiel.',
    apply: 'Anwenden',
    applyKeys: 'Strg+Enter',
    playLesson: 'Lektion starten',
    applying: 'Wendet an…',
    next: 'Du hast inzwischen erneut angewendet: Das folgt nach dieser Antwort.',
    paused: 'Die Uhr steht. Drück Start oder Schritt, dann antwortet der API-Server.',
    open: 'Datei öffnen…',
    examples: 'Beispiele',
    openExample: 'Öffnen',
    result: 'Ergebnis',
    restore: 'Meinen Text zurückholen',
    line: (line) => `Zeile ${line}`,
    goTo: (line) => `Zu Zeile ${line}`,
    nothing: 'Nichts anzuwenden: Der Text ist leer.',
    unreadable: 'Der Text ist nicht lesbar. Nichts wurde angewendet.',
    verbs: { created: 'erstellt', configured: 'geändert', unchanged: 'unverändert', failed: 'abgelehnt' },
    summary: (done, failed) =>
      `${done} angewendet${failed === 0 ? '' : `, ${failed} abgelehnt: Der Cluster behält, was er hatte`}`,
    warning: 'Warnung',
    tooBig: (name) => `${name} ist größer als die 8 MiB, die auf einmal erlaubt sind.`,
    unreadableFile: (name, why) => {
      const cure = 'Speichere die Datei als UTF-8.';
      if (why === 'binary') return `${name} ist kein Text oder UTF-16 ohne BOM. ${cure}`;
      if (why === 'utf-32') return `${name} ist UTF-32, das kubectl nicht liest. ${cure}`;
      return `${name} ist kein UTF-8: Zeile ${why.line} enthält das Byte 0x${why.byte.toString(16).toUpperCase()}, in Windows-1252 „${why.looksLike}“. ${cure}`;
    },
    dropHere: 'Manifeste zum Öffnen ablegen',
    documentation: 'Dokumentation',
  },
};
