import type { Tables } from '../../tables.ts';
import { count } from '../words/grammar.ts';

export const TABLES: Tables = {
  glances: {
    ready: (ready, wanted) => `${ready} von ${wanted} bereit`,
    done: (done, wanted, failed) => `${done} von ${wanted} fertig${failed > 0 ? `, ${failed} Fehler` : ''}`,
    failed: 'gescheitert',
    suspended: 'ausgesetzt',
    load: (metric, current, target) => `${metric} ${current ?? '?'}, Ziel ${target}`,
    claim: 'Claim',
    volume: 'Volume',
    claimWaits: 'ohne Volume',
    claimLost: 'Volume weg',
    claimEnds: 'geht, sobald frei',
    claimBound: (size, place) => `${size}, ${place}`,
    stored: (objects) => count(objects, 'Objekt', 'Objekte'),
  },
};
