import type { Tables } from '../../tables.ts';
import { several } from '../words/grammar.ts';

export const TABLES: Tables = {
  compare: {
    beside: 'Der Cluster daneben',
    noComparison:
      'Diese Seite zeigt innerhalb von Orrery den zweiten Cluster eines Vergleichs. Für sich allein hat sie nichts zu zeigen.',
    open: 'Orrery öffnen',
    sides: 'Welcher von beiden',
    here: 'Gezeigt',
    there: 'Daneben',
    label: 'Zwei Cluster nebeneinander',
    shown: (name) => `Gezeigt: ${name}`,
    other: (name) => `Daneben: ${name}`,
    diagramOf: (name) => `Diagramm: ${name}`,
    stop: 'Vergleich beenden',
    catchingUp: (percent) => `Der andere Cluster holt auf: ${percent} %`,
    differences: (n) => `Zurzeit ${several(n, 'ein Unterschied', 'Unterschiede')}`,
    failedOf: (sent) => `von ${sent} Anfragen gescheitert`,
    waiting: 'Sucht Unterschiede…',
    onlyHere: 'nur im gezeigten',
    onlyThere: 'nur im anderen',
    more: (n) => `und ${n} mehr`,
    what: 'Was',
    failed: (why) => `Der andere Cluster ist nicht verfügbar: ${why}`,
  },
};
