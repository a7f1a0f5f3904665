import type { Call, Kept, MessageFacts, RaftKind, ReplyOutcome } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { wordsOf } from '../../../words/say.ts';
import { CLOUD_LABELS } from './cloud.ts';
import { by, count } from './grammar.ts';
import { CALLS, CHANGES } from './messages.ts';

export const LABELS: Words<MessageFacts> = {
  ...CLOUD_LABELS,
  'command-given': ({ command }) => command,
  'etcdctl-given': ({ call }) => CALLS[call],
  'request-passed-on': ({ request }) => wordsOf(LABELS, request),
  'answer-passed-on': ({ status }) => statusLabel(status),
  'path-wanted': ({ path }) => (/^\/(health|live|ready)z/.test(path) ? 'alles gut?' : path),
  'binding-wanted': ({ pod, node }) => (node === undefined ? `ein Node für ${pod}` : `${pod} auf ${node}`),
  'object-wanted': (wish) => {
    const { who, verb, kind, resource, name = kind, subresource } = wish;
    if (kind === 'Event') return 'notiert, was war';
    if (verb === 'watch') return `beobachtet ${resource}`;
    if (verb === 'list') return `welche ${resource} gibt es?`;
    if (verb === 'read') return who === 'kubectl' ? `gibt es ${name} schon?` : `was macht ${name}?`;
    if (verb === 'create') return created(wish);
    if (verb === 'delete') return `${name} löschen`;
    if (kind === 'Lease') return 'bin noch da';
    return subresource === 'status' ? `Status von ${name}` : `${name} ändern`;
  },
  answered: ({ status }) => statusLabel(status),
  'watch-continues': () => 'nichts Neues',
  'change-told': (fact) => `${thing(fact)} ${CHANGES[fact.change]}${andMore(fact.more)}`,
  'watch-closed': () => 'beendet Watch',
  'watch-stopped': () => 'beendet Watch',
  'revision-compared': () => 'noch unverändert?',
  'storing-wanted': ({ what, isDeletion, more }) =>
    `${thing(what)} ${isDeletion ? 'löschen' : 'speichern'}${andMore(more)}`,
  stored: () => 'gespeichert',
  'not-stored': () => 'jemand war schneller',
  'key-read': ({ key }) => `was macht ${thing({ key })}?`,
  'key-answered': () => 'hier, bitte',
  'etcd-refuses': ({ error }) => error,
  'revision-told': () => 'nichts Neues',
  committed: ({ what, change, more }) => `${thing(what)} ${CHANGES[change]}${andMore(more)}`,
  'raft-said': ({ kind, entries, isRefusal }) => {
    if (isRefusal) return kind === 'appendResponse' ? 'Einträge fehlen' : 'stimmt dagegen';
    return kind === 'append' && entries > 0 ? count(entries, 'neuer Eintrag', 'neue Einträge') : RAFT[kind];
  },
  greeted: () => 'ist da',
  'machine-started': () => 'an',
  'process-started': () => 'Start',
  'process-told-to-end': () => 'Ende',
  'process-end-seen': () => 'ist beendet',
  'service-switched': ({ service, runs }) => `${service} ${runs ? 'starten' : 'stoppen'}`,
  'container-told': () => 'Neues vom Container',
  'image-progress': () => 'mehr vom Image',
  'disk-measured': () => 'Disk-Belegung',
  'memory-short': () => 'RAM ist knapp',
  'reach-failed': () => 'keine Antwort',
  'connection-lost': () => 'Verbindung weg',
  'connection-closed': () => 'kein API-Server antwortet',
  called: ({ call, of }) => (call === 'pullImage' && of !== undefined ? `${of} laden` : CALLS[call]),
  'call-answered': ({ call, error, isYes }) => {
    if (error !== undefined) return 'gescheitert';
    return isYes === undefined ? (DONE[call] ?? 'erledigt') : isYes ? 'ja' : 'nein';
  },
  replied: ({ outcome, address }) => address ?? OUTCOMES[outcome],
  'message-sent': () => 'eine Nachricht',
};

function created({ kind, name, owner, count: n = 1 }: MessageFacts['object-wanted']): string {
  const some = by(n, kind, `${n} ${kind}s`);
  if (owner !== undefined) return `${some} für ${owner}`;
  return name === undefined || n > 1 ? some : `neu: ${kind} ${name}`;
}

const STATUSES: Readonly<Record<number, string>> = {
  201: 'erstellt',
  401: 'unbekannt',
  403: 'nicht erlaubt',
  404: 'nicht da',
  409: 'jemand war schneller',
  410: 'zu lange her',
  422: 'ungültig',
  429: 'zu viel auf einmal',
};

const statusLabel = (status: number): string => STATUSES[status] ?? (status < 400 ? 'erledigt' : 'gescheitert');

const andMore = (more: number): string => (more > 0 ? ` +${more}` : '');

function thing(what: Kept): string {
  if ('key' in what) return what.key.replace(/.*\//, '');
  if (what.kind === 'Event') return 'Notiz';
  return what.kind === 'Node' ? what.name : `${what.kind} ${what.name}`;
}

const RAFT: Readonly<Record<RaftKind, string>> = {
  append: 'gilt jetzt',
  appendResponse: 'notiert',
  preVote: 'würdest du mich wählen?',
  preVoteResponse: 'ja',
  vote: 'wähl mich',
  voteResponse: 'stimmt dafür',
  heartbeat: 'führt noch',
  heartbeatResponse: 'gehört',
  snapshot: 'alle Daten',
  timeoutNow: 'übernimm',
  propose: 'bitte notieren',
  readIndex: 'was ist aktuell?',
  readIndexResponse: 'das Neueste',
};

const DONE: Readonly<Partial<Record<Call, string>>> = {
  runPodSandbox: 'Sandbox ist bereit',
  pullImage: 'Image ist da',
  createContainer: 'erstellt',
  startContainer: 'gestartet',
  stopContainer: 'gestoppt',
  cniAdd: 'verbunden',
};

const OUTCOMES: Readonly<Record<ReplyOutcome, string>> = {
  done: 'erledigt',
  refused: 'abgelehnt',
  'no-name': 'Name unbekannt',
  'no-answer': 'keine Antwort',
};
