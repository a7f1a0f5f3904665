import type { Tables } from '../../tables.ts';
import { by } from '../words/grammar.ts';

export const TABLES: Tables = {
  health: {
    apps: 'Deine Apps',
    appsWork: 'Apps laufen',
    allApps: (n) => `${by(n, 'Die einzige hat', `Alle ${n} haben`)} so viele Pods bereit wie gewünscht.`,
    moreApps: (first, more) => `${first}, +${more}`,
    notShown: (n) => `und ${n} mehr`,
    title: 'Was gerade funktioniert',
    allWorks: 'Kubernetes läuft',
    last: (ago) => `Lief zuletzt vor ${ago}.`,
    states: { works: 'läuft', degraded: 'gestört', stopped: 'steht' },
    note: 'Nach dem, was die Teile selbst gesehen haben: Antworten, erneuerte Leases und Health-Checks.',
  },
};
