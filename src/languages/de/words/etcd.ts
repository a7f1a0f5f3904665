import type { EtcdFacts, MemberChange } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { Der, dem, den } from './speakers.ts';

export const ETCD: Words<EtcdFacts> = {
  'watches-ended': ({ who }) =>
    `${Der(who)} kennt seit drei Prüfungen im Sekundentakt keinen Leader. Es beendet die Watches seiner Clients, denn es weiß nicht, ob ihr Stand noch stimmt.`,
  'votes-sounded': ({ who, term }) =>
    `${Der(who)} hat bis zum Wahl-Timeout von keinem Leader gehört. Es fragt die anderen, ob sie es in Term ${term} wählen würden; das erhöht den Term nicht.`,
  'election-begun': ({ who, term, isTold }) =>
    isTold
      ? `${Der(who)} soll übernehmen: Es kandidiert sofort in Term ${term}.`
      : `Eine Mehrheit würde ${den(who)} wählen: Es kandidiert in Term ${term} und stimmt für sich.`,
  'vote-given': ({ who, whom, term }) =>
    `${Der(who)} wählt ${den(whom)}: seine erste Stimme in Term ${term}, für ein Log so neu wie das eigene.`,
  'vote-refused': ({ who, whom, term }) =>
    `${Der(who)} wählt ${den(whom)} nicht: Es hat in Term ${term} schon gewählt, oder sein Log ist neuer.`,
  'leader-elected': ({ who, term }) =>
    `${Der(who)} führt in Term ${term}: Eine Mehrheit hat es gewählt. Mit einem leeren Eintrag schreibt es fest, was ältere Terms hinterlassen haben.`,
  'leader-deposed': ({ who, term }) => `${Der(who)} erfährt, dass Term ${term} begonnen hat, und führt nicht mehr.`,
  'leadership-handed-over': ({ who, whom }) =>
    `${Der(who)} übergibt die Führung an ${den(whom)}, das das ganze Log hat.`,
  'snapshot-sent': ({ who, whom }) =>
    `${Der(who)} schickt ${dem(whom)} einen Snapshot aller Daten: Das fehlende Log gibt es nicht mehr.`,
  'member-wanted': ({ host, member, change }) =>
    `Du bittest etcd auf ${host}, ${member} ${WISHES[change]}. Das muss erst eine Mehrheit notieren.`,
  'member-changed': ({ member, change }) => `${member} ${DONE[change]}`,
  'member-change-refused': ({ error }) => `etcd lehnt ab: ${error}.`,
};

const WISHES: Readonly<Record<MemberChange, string>> = {
  add: 'aufzunehmen',
  'add-learner': 'als Learner aufzunehmen',
  promote: 'Stimmrecht zu geben',
  remove: 'zu entfernen',
};

const DONE: Readonly<Record<MemberChange, string>> = {
  add: 'ist jetzt Mitglied von etcd, mit Stimme: Es zählt für Mehrheiten, ob es läuft oder nicht.',
  'add-learner': 'ist jetzt Learner in etcd: Es bekommt das Log und hat keine Stimme.',
  promote: 'hat jetzt Stimmrecht in etcd.',
  remove: 'ist kein Mitglied von etcd mehr und zählt nicht für Mehrheiten.',
};
