import type { Tables } from '../../tables.ts';
import { by, count, several } from '../words/grammar.ts';

export const TABLES: Tables = {
  lesson: {
    noCluster: 'Es gibt keinen Cluster',
    setback: (stop, line, { why, what, found }) => {
      const where = `Die Station „${stop}“${line === undefined ? '' : ` (Zeile ${line})`}`;
      if (why === 'refused') return `${where} verlangt etwas, das der Cluster ablehnt: ${what}`;
      if (why === 'not-found') return `${where} findet im Cluster nichts für ${what}.`;
      if (found === undefined) return `${where} hat einen Befehl, der nie endet: ${what}`;
      return `${where} wartet auf etwas, das in 15 Minuten Clusterzeit nicht eintritt: ${what}. Die Zählung endet bei ${found}.`;
    },
    noSuchLesson: (name) => `Es gibt keine Lektion namens „${name}“.`,
    noAnswer: (host) =>
      `Die Lektion wurde nicht geladen: ${host} antwortet nicht oder erlaubt anderen Seiten das Lesen nicht.`,
    notServed: (host, status) => `Die Lektion wurde nicht geladen: ${host} antwortet mit Fehler ${status}.`,
    notOpened: (why) => `Die Lektion ließ sich nicht öffnen: ${why}.`,
    dontKnow: 'Weiß nicht',
    right: 'Du hattest recht:',
    answerIs: (text) => `Die Antwort: ${text}.`,
    wrong: (text) => `Leider nein. Du sagtest: ${text}.`,
    youSaid: (text) => `Deine Antwort: ${text}.`,
    belief: (belief) => `Ein häufiger Irrtum: „${belief}“`,
    otherwise: 'In diesem Lauf kam es anders, als die Lektion erwartet.',
    goOn: 'Weiter',
    conclude: 'Was zeigt das?',
    tryFirst: 'Probier es erst aus.',
    preparing: 'Der Schritt wird vorbereitet…',
    showMe: 'Zeig es mir',
    nextBeat: 'Weiter',
    skip: 'Vorspulen',
    pause: 'Pause',
    play: 'Start',
    finish: 'Fertig',
    watch: 'Sieh zu, was passiert.',
    later: (time) => `${time} später`,
    passed: (time) => `${time} Clusterzeit`,
    printed: 'Terminal',
    place: (place, all, name) => `Schritt ${place} von ${all}: ${name}`,
    spoken: {
      answer: (key, text) => `Drück ${key} für: ${text}.`,
      dontKnow: 'Drück 0, wenn du es nicht weißt.',
      press: (label) => `Drück Enter für: ${label}.`,
      control: (label) => `Umschalt und Tab führen zu einem Regler: ${label}.`,
    },
    locked: 'Beantworte erst die Frage',
    room: {
      free: (cpu) => `${cpu} CPU frei`,
      left: (cpu) => `${cpu} übrig`,
      score: (total) => `${total} Punkte`,
      here: 'Hierher',
      none: 'Kein Platz',
      only: 'Der einzige',
      wins: 'Erhält den Pod',
      fits: 'Passt auch',
    },
    members: {
      name: (place) => `Mitglied ${place}`,
      roles: { leader: 'führt', follower: 'folgt', down: 'kein Strom' },
      searching: 'ohne Mehrheit',
      revision: (revision) => `Revision ${revision}`,
      count: (up, all, needed) =>
        `${up} von ${all} ${by(up, 'läuft', 'laufen')}${up < needed ? `, nötig sind ${needed}` : ''}`,
    },
    pods: {
      none: 'keine Pods',
      fresh: 'neu',
      listed: 'gelistet',
      unplaced: 'Ohne Node',
      count: (n) => count(n, 'Pod'),
      endpoints: (n) => `Der Service listet ${count(n, 'Endpoint')}`,
    },
    rules: {
      runs: 'kube-proxy läuft',
      stopped: 'kube-proxy steht',
      gone: 'Pod ist weg',
      missing: 'keine Regel',
      leads: 'Regel',
    },
    requests: (answered, all) =>
      answered === all ? `Alle ${all} Anfragen beantwortet` : `${all - answered} von ${all} Anfragen ohne Antwort`,
    users: 'Nutzer',
    eachSecond: 'ein Balken je Sekunde',
    chain: { yes: 'ja', no: 'nein', later: 'nicht erreicht' },
    timeline: {
      seconds: (n) => `${n} s`,
      times: (n) => `${n}-mal`,
      always: 'immer',
      never: 'nie',
      part: (seconds, all) => `${seconds} von ${all} s`,
    },
    goal: {
      name: 'Ziel',
      moves: (n) => count(n, 'Zug', 'Züge'),
      free: 'Nachsehen ist frei',
      hints: 'Tipps',
      levels: ['Wo suchen', 'Die Regel', 'Der Weg'],
      unmet: 'Die Anfragen werden beantwortet, aber der Rest des Ziels ist nicht erfüllt.',
      met: (moves) => `Repariert in ${several(moves, 'einem Zug', 'Zügen')}.`,
    },
    panel: {
      steps: 'Schritte der Lektion',
      close: 'Lektion schließen',
      none: 'Keine Lektion',
      tryIt: 'Ausprobieren',
      done: 'Schließen',
      save: 'Als Datei speichern',
      link: 'Link für Lernende kopieren',
      copied: 'Der Link ist in der Zwischenablage.',
      notCopied: (why) => `Kein Link kopiert: ${why}.`,
      edit: 'Bearbeiten',
    },
    acts: { learn: 'Teil für Teil lernen', make: 'Lektion aus diesem Lauf', open: 'Lektion öffnen…' },
    made: {
      title: 'Meine Lektion',
      head: '# Strg+Leertaste zeigt, was hier stehen darf: eine Frage, Notizen, wohin man schaut.',
      start: 'Ein Cluster läuft',
      step: (place) => `Schritt ${place}`,
      say: 'Schreib hier, was zu sehen war.',
    },
  },
};
