import type { Tables } from '../../tables.ts';
import { count } from '../words/grammar.ts';

export const TABLES: Tables = {
  events: {
    events: 'Events',
    lastSeen: 'Zuletzt',
    type: 'Typ',
    reason: 'Grund',
    object: 'Objekt',
    message: 'Meldung',
    source: 'Von',
    find: 'Suchen',
    findHint: 'Grund, Objekt, Text',
    warnings: 'Nur Warnungen',
    none: 'Noch keine Events.',
    noMatch: 'Kein Event passt.',
    more: (n) => `${count(n, 'älteres Event', 'ältere Events')} ausgeblendet.`,
  },
};
