import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  messages: {
    help: 'Nachrichten, die neueste zuletzt. Auswahl mit Pfeil hoch und runter.',
    component: 'Komponente',
    all: 'Alle Komponenten',
    kind: 'Art',
    allKinds: 'Alle Arten',
    find: 'Suchen',
    findHint: 'Text, Objekt, Host',
    none: 'Noch keine Nachricht. Wende ein Manifest an oder mach etwas kaputt.',
    noMatch: 'Keine Nachricht passt.',
    count: (shown, all) => (shown === all ? `${all}` : `${shown} von ${all}`),
    failed: 'lehnt ab',
    kinds: {
      request: 'Anfragen',
      response: 'Antworten',
      watch: 'Watch-Events',
      etcd: 'etcd',
      cri: 'Container-Runtime',
      cni: 'Netzwerk-Plugin',
      'packet-filter': 'Paketfilter',
      user: 'Du',
      signal: 'Signale',
    },
  },
};
