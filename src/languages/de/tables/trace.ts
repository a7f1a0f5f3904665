import type { Tables } from '../../tables.ts';
import { count } from '../words/grammar.ts';

export const TABLES: Tables = {
  trace: {
    none: 'Wähl einen Pod, ein anderes Objekt oder eine Nachricht: Der Trace zeigt, wer wie lange damit zu tun hatte.',
    wait: 'Sucht die Ursachen…',
    tooOld: 'Darüber ist nichts mehr bekannt: Die Nachrichten sind älter als der gespeicherte Verlauf.',
    of: 'Trace von',
    message: (id) => `Nachricht ${id}`,
    selection: 'Trace der Auswahl',
    refresh: 'Neu laden',
    again: 'Noch einmal, mit allem seither',
    everything: 'Alle Folgen',
    exportAs: 'OpenTelemetry-JSON speichern',
    zoomIn: 'Vergrößern',
    zoomOut: 'Verkleinern',
    fit: 'Alles zeigen',
    spans: (n) => count(n, 'Span'),
    dropped: (n) => `${count(n, 'Nachricht', 'Nachrichten')} ausgelassen`,
    waits: (who) => `${who}, wartet`,
    took: (text) => `dauerte ${text}`,
    help: 'Spans des Traces. Pfeil hoch und runter wechselt den Span, Enter zeigt die Nachricht, Plus und Minus zoomen, links und rechts verschiebt die Zeit, 0 zeigt alles.',
    kinds: { act: 'Aktion', request: 'Anfrage', serve: 'Bearbeitung', message: 'Nachricht', wait: 'Warten' },
  },
};
