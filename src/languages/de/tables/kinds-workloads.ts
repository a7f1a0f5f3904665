import type { Tables } from '../../tables.ts';
import { count } from '../words/grammar.ts';

export const TABLES: Tables = {
  'kinds/workloads': {
    aboutStatefulSet:
      'Pods mit festen Namen, jeder mit eigenem Speicher. Ein Pod wird erst ersetzt, wenn sein Vorgänger sicher weg ist.',
    aboutJob: 'Lässt Pods laufen, bis genug Erfolg hatten. Scheitert einer, wird er bis zu einer Grenze wiederholt.',
    aboutCronJob: 'Erstellt zu jedem Termin seines Zeitplans einen Job und räumt alte ab.',
    aboutAutoscaler: 'Vergleicht alle 15 Sekunden den Verbrauch der Pods mit einem Ziel und passt die Replicas an.',
    aboutReplicationController:
      'Hält eine Anzahl Pods am Leben: der Vorläufer des ReplicaSets. Ein geändertes Template gilt nur für spätere Pods.',
    pods: 'Pods',
    pod: 'Pod',
    claims: 'Claims',
    unmade: 'fehlt noch',
    old: (status) => `${status}, alte Version`,
    order: 'Reihenfolge',
    orders: { OrderedReady: 'nacheinander', Parallel: 'alle zugleich' },
    partition: 'Partition',
    dnsName: 'Name im DNS',
    waitsFor: (pod) => `Bis ${pod} bereit ist, wird nichts erstellt, abgebaut oder aktualisiert.`,
    stuckOnOld: (pod) =>
      `${pod} stammt aus einem früheren Template. Ist das kaputt, lösch den Pod: Der Controller tut es nicht.`,
    progress: 'Fortschritt',
    succeeded: 'Erfolgreich',
    failed: 'Gescheitert',
    active: 'Aktiv',
    outOf: (n, wanted) => (wanted === undefined ? `${n}` : `${n} von ${wanted}`),
    atOnce: (n, most) => `${n} (höchstens ${most} zugleich)`,
    retries: (n, limit, isPerIndex) =>
      `${n} (${count(limit, 'Wiederholung', 'Wiederholungen')}${isPerIndex ? ' je Index' : ''} erlaubt)`,
    indexesDone: 'Fertige Indizes',
    indexesFailed: 'Gescheiterte Indizes',
    deadline: 'Frist',
    afterStart: (seconds) => `${seconds} s nach dem Start`,
    deleted: 'Gelöscht',
    afterEnd: (seconds) => `${seconds} s nach dem Ende`,
    schedule: 'Zeitplan',
    times: 'Termine',
    zone: 'Zeitzone',
    nextRun: 'Nächster Lauf',
    lastRun: 'Letzter Lauf',
    unplanned: 'keiner geplant',
    never: 'nie',
    suspended: 'ausgesetzt',
    inTime: (span) => `in ${span}`,
    ago: (span) => `vor ${span}`,
    overlap: 'Läuft noch einer',
    overlaps: { Allow: 'laufen beide', Forbid: 'wartet der neue', Replace: 'ersetzt ihn der neue' },
    history: 'Behält höchstens',
    kept: (good, bad) => `${good} fertig, ${bad} gescheitert`,
    jobs: 'Jobs',
    job: 'Job',
    target: 'Ziel',
    scales: 'Skaliert',
    replicas: 'Replicas',
    between: (now, min, max) => `${now ?? '–'} (${min} bis ${max})`,
    against: (current, target) => `${current ?? 'unbekannt'} (Ziel ${target})`,
    calculation: 'Letzte Rechnung',
    uncalculated: 'Er hat noch nicht gerechnet.',
    terms: { pods: 'Pods', target: 'Ziel', result: 'nötig' },
    assumed: ({ assumed }) =>
      `Für ${count(assumed, 'Pod')} fehlen brauchbare Werte, also nimmt er an, was gegen eine Änderung spricht.`,
    proposed: ({ kept, tolerance, replicas }) => {
      if (kept === 'tolerance')
        return `Das liegt höchstens ${Math.round(tolerance * 100)} % neben dem Ziel, also bleibt es bei ${replicas}.`;
      return kept === 'doubt'
        ? `Die Richtung ist unklar, also bleibt es bei ${replicas}.`
        : `Aufgerundet: ${count(replicas, 'Pod')}.`;
    },
    largest: ({ recommended }) => `Der größte Wert zählt: ${recommended}.`,
    stabilized: ({ stabilized, windowSeconds }) =>
      `Die Ergebnisse der letzten ${windowSeconds} s zählen noch und halten ihn bei ${stabilized}.`,
    limits: {
      TooFewReplicas: (n) => `Sein Minimum ist ${n}.`,
      TooManyReplicas: (n) => `Sein Maximum ist ${n}.`,
      ScaleUpLimit: (n) => `In diesem Schritt darf er nur auf ${n} erhöhen.`,
      ScaleDownLimit: (n) => `In diesem Schritt darf er nur auf ${n} senken.`,
    },
    result: ({ current, desired }) =>
      `Er ${current === desired ? 'bleibt bei' : `skaliert von ${current} auf`} ${count(desired, 'Pod')}.`,
  },
};
