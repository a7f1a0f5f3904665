import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  guide: {
    close: 'Tour ausblenden',
    steps: 'Schritte der Tour',
    told: 'Was erzählt wurde',
    backTo: 'Zurück zu diesem Moment',
    earlier: (n) => `${n} davor`,
    hurry: 'Vorspulen, bis Ruhe ist',
    done: 'Fertig',
    now: 'Jetzt',
    later: 'Später',
    refused: 'Das hat nicht geklappt:',
    learn: 'Teil für Teil lernen',
    next: 'Und jetzt?',
    powerBack: (node) => `${node} einschalten`,
    powerBackWhy: 'Er kommt leer zurück: Was auf ihm lief, ist dann weg.',
    breakMore: 'Mehr kaputtmachen',
    breakMoreWhy: 'Scheduler, API-Server, Kubelet: Jeder fehlt auf seine Weise.',
    again: 'Tour neu starten',
    againWhy: 'Mit einem frischen Cluster.',
  },
};
