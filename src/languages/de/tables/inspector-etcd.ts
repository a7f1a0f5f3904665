import type { Tables } from '../../tables.ts';
import { count } from '../words/grammar.ts';

export const TABLES: Tables = {
  'inspector/etcd': {
    thisMember: 'Dieses Mitglied',
    leader: 'Folgt',
    vote: 'Wahl in diesem Term',
    nobody: 'niemand',
    notKnown: '–',
    fsync: 'Schreibdauer der Disk',
    waiting: 'Wartende Clients',
    leaderless: 'Es kennt keinen Leader. Bis es einen gibt, kann es weder schreiben noch garantiert aktuell lesen.',
    roles: {
      leader: 'Leader',
      follower: 'Follower',
      candidate: 'Kandidat',
      'pre-candidate': 'Vorkandidat',
      learner: 'Learner',
      joining: 'sucht seine Gruppe',
    },
    noVote: 'ohne Stimme',
    down: 'läuft nicht',
    inTerm: (term) => `Term ${term}`,
    election: (round, isAsking) =>
      isAsking ? `Fragt, wer es in Term ${round} wählen würde (PreVote).` : `Kandidiert in Term ${round}.`,
    voted: (vote) => (vote === undefined ? 'noch offen' : vote ? 'ja' : 'nein'),
    meter: (inTouch, voters, needed) => `${inTouch} von ${voters} in Kontakt; ${needed} nötig`,
    majorityNote:
      'Geschriebenes zählt, sobald eine Mehrheit samt Leader es auf der Disk hat. Wer aktuell lesen muss, fragt eine Mehrheit, ob der Leader noch führt.',
    aloneNote:
      'Bei einem einzigen Mitglied zählt alles, sobald es auf dessen Disk steht. Fällt es aus, lässt sich nichts schreiben und nichts aktuell lesen; der API-Server antwortet weiter aus seinem Watch-Cache, und auf den Nodes läuft alles weiter.',
    log: 'Log',
    emptyLog: 'Noch keine Einträge.',
    legend: 'Was die Zeichen bedeuten',
    marks: { proposed: '·', replicated: '◒', committed: '○', applied: '✓' },
    means: {
      proposed: 'nur in diesem Log',
      replicated: 'auf der Disk dieses Followers oder einiger Follower des Leaders',
      committed: 'eine Mehrheit hat es: Es gilt für immer',
      applied: 'im Speicher ausgeführt: Clients sehen es',
    },
    entry: (index, term, label, state, acks) =>
      `${index}, Term ${term}: ${label}, ${state}${acks === undefined ? '' : `, auf ${count(acks, 'Disk')}`}`,
    committed: 'Bestätigt bis',
    applied: 'Ausgeführt bis',
    kept: 'Einträge',
    fromTo: (from, to) => `${from} bis ${to}`,
    change: 'Die Gruppe ändern',
    add: 'Neues Mitglied',
    addLearner: 'Neuer Learner',
    promote: (name) => `${name} Stimmrecht geben`,
    lead: (name) => `${name} zum Leader machen`,
    remove: (name) => `${name} entfernen`,
    askedBy: (host) =>
      `Der API-Server auf ${host} fragt nur dieses Mitglied. Fehlt es, kann er weder schreiben noch das Neueste lesen.`,
    wasRemoved:
      'Es wurde aus der Gruppe entfernt. Das merkt es bei jedem Start und beendet sich. Willst du es zurück, geh zu einem Moment davor.',
    survive: 'Was überleben würde',
    voters: 'Stimmen',
    now: (size) => `${size} (jetzt)`,
    haveToAgree: 'nötig',
    mayBeLost: 'entbehrlich',
    even: 'Eine gerade Zahl übersteht nicht mehr als die ungerade darunter, und jedem Schreiben müssen mehr Mitglieder zustimmen.',
    evenNow: (voters) =>
      `${voters} Mitglieder überstehen nicht mehr Ausfälle als ${voters - 1}, und jedem Schreiben müssen mehr zustimmen. Von zwei Hälften kann keine schreiben.`,
    indexNote:
      'Revisionen zählen geänderte Keys. Im Log stehen auch Wahlen, Mitglieder und gescheiterte Vergleiche: Sein Index eilt voraus.',
  },
};
