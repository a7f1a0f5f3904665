import type { Call, Change, Kept, MessageFacts, OwnFacts, Timer } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { CLOUD_MESSAGES } from './cloud.ts';
import { ended } from './grammar.ts';
import { Der, dem, den, vom } from './speakers.ts';

export const MESSAGES: Words<MessageFacts> = {
  ...CLOUD_MESSAGES,
  'command-given': ({ command }) => `Du: ${command}`,
  'etcdctl-given': ({ call }) => `Du beauftragst etcdctl: ${CALLS[call]}.`,
  'request-passed-on': () => 'Der Load Balancer reicht die Anfrage an einen API-Server weiter.',
  'answer-passed-on': ({ whom, status }) => `Der Load Balancer reicht die Antwort an ${den(whom)} weiter (${status}).`,
  'path-wanted': ({ who, path }) => `${Der(who)} fragt den API-Server nach ${path}.`,
  'binding-wanted': ({ who, pod }) => `${Der(who)} bittet den API-Server, Pod ${pod} an einen Node zu binden.`,
  'object-wanted': ({ who, verb, kind, resource, name, subresource }) => {
    const what = name
      ? `${subresource ? `„${subresource}“ von ` : ''}${kind} ${name}`
      : verb === 'create'
        ? `ein ${kind}-Objekt`
        : resource;
    return `${Der(who)} will beim API-Server ${what} ${VERBS[verb]}.`;
  },
  answered: ({ who, whom, status, message }) =>
    status < 400
      ? `${Der(who)} antwortet ${dem(whom)}: ${status === 201 ? 'erstellt' : 'erledigt'} (${status}).`
      : ended(`${Der(who)} antwortet ${dem(whom)} mit ${status}${message ? `: ${message}` : ''}`),
  'watch-continues': ({ who, whom }) => `${Der(who)} meldet ${dem(whom)}, wie weit der Watch ist.`,
  'change-told': ({ who, whom, kind, name, change, more }) =>
    `${Der(who)} meldet ${dem(whom)}: ${kind} ${name} ${CHANGES[change]}${andMore(more)}.`,
  'watch-closed': ({ who, whom }) => `${Der(who)} beendet routinemäßig einen Watch ${vom(whom)}.`,
  'watch-stopped': ({ who, whom }) => `${Der(who)} bittet ${den(whom)}, einen Watch zu beenden.`,
  'revision-compared': () => 'Der API-Server vergleicht mit dem Stand von etcd.',
  'storing-wanted': ({ what, isDeletion, more }) =>
    `Der API-Server lässt etcd ${kept(what)} ${isDeletion ? 'löschen' : 'speichern'}${andMore(more)}.`,
  stored: () => 'etcd antwortet, dass es gespeichert ist.',
  'not-stored': () => 'etcd antwortet, dass jemand schneller war: Nichts ist gespeichert.',
  'key-read': ({ key }) => `Der API-Server liest ${key} aus etcd.`,
  'key-answered': () => 'etcd antwortet mit dem, was es hat.',
  'etcd-refuses': ({ who, error }) => `${Der(who)} antwortet: ${error}.`,
  'revision-told': () => 'etcd meldet dem API-Server, wie weit sein Watch ist.',
  committed: ({ what, change, more }) =>
    `etcd hat es festgeschrieben und meldet dem API-Server: ${kept(what)} ${CHANGES[change]}${andMore(more)}.`,
  'raft-said': ({ who, whom }) => `${Der(who)} schickt ${dem(whom)} eine Raft-Nachricht.`,
  greeted: ({ who, whom }) => `${Der(who)} begrüßt ${den(whom)}.`,
  'machine-started': ({ machine }) => `${machine} wird eingeschaltet.`,
  'process-started': ({ who }) => `${Der(who)} startet.`,
  'process-told-to-end': ({ who, whom }) => `${Der(who)} fordert ${den(whom)} auf, sich zu beenden (SIGTERM).`,
  'process-end-seen': ({ who, whom, exitCode }) => `${Der(who)} sieht ${den(whom)} mit Exit-Code ${exitCode} enden.`,
  'service-switched': ({ service, host, runs }) =>
    `Der Dienst ${service} auf ${host} wird ${runs ? 'gestartet' : 'gestoppt'}.`,
  'container-told': ({ who }) => `${Der(who)} meldet dem Kubelet Start oder Ende eines Containers.`,
  'image-progress': ({ who }) => `${Der(who)} hat mehr vom Image geladen.`,
  'disk-measured': ({ who }) => `${Der(who)} meldet dem Kubelet, wie viel ein Pod geschrieben hat.`,
  'memory-short': ({ who }) => `${Der(who)} meldet dem Kubelet, dass der RAM knapp ist.`,
  'reach-failed': ({ who, whom }) => `${Der(who)} erreicht ${den(whom)} nicht.`,
  'connection-lost': ({ who, whom }) => `${Der(who)} hat die Verbindung mit ${dem(whom)} verloren.`,
  'connection-closed': ({ whom }) =>
    `Der Load Balancer findet für ${den(whom)} keinen API-Server und schließt die Verbindung.`,
  called: ({ who, whom, call, of }) =>
    `${Der(who)} beauftragt ${den(whom)}: ${CALLS[call]}${of === undefined ? '' : ` (${of})`}.`,
  'call-answered': ({ who, call, error }) =>
    `${Der(who)} antwortet: ${error === undefined ? 'erledigt' : `„${CALLS[call]}“ ist gescheitert (${error})`}.`,
  replied: ({ who, whom }) => `${Der(who)} antwortet ${dem(whom)}.`,
  'message-sent': ({ who, whom, type }) => `${Der(who)} schickt ${dem(whom)} eine Nachricht (${type}).`,
};

export const OWN: Words<OwnFacts> = {
  command: ({ command }) => command,
  'turn-awaited': () => 'steht an',
  'timer-awaited': ({ key }) => `wartet: ${key}`,
  'work-continues': ({ who }) => `${Der(who)} setzt Begonnenes fort.`,
  'timer-rang': ({ who, timer }) =>
    `${Der(who)} ${timer === undefined ? 'tut, was für jetzt geplant war' : TIMERS[timer]}.`,
  'key-due': ({ who, key }) => `${Der(who)} prüft ${key} wie geplant erneut.`,
  'controller-due': ({ who }) => `${Der(who)} sieht sich wie geplant um.`,
  'model-failed': ({ who }) => `${Der(who)} ist abgestürzt und startet neu: ein Fehler dieses Modells, nicht deiner.`,
};

export const CHANGES: Readonly<Record<Change, string>> = { new: 'ist neu', changed: 'ist geändert', gone: 'ist weg' };

const VERBS = {
  watch: 'beobachten',
  list: 'auflisten',
  read: 'lesen',
  create: 'erstellen',
  delete: 'löschen',
  replace: 'ersetzen',
  change: 'ändern',
} as const;

const kept = (what: Kept): string => ('key' in what ? what.key : `${what.kind} ${what.name}`);
const andMore = (more: number): string => (more > 0 ? ` (und ${more} mehr)` : '');

/** What a call asks for, short enough to be its label too. */
export const CALLS: Readonly<Record<Call, string>> = {
  runPodSandbox: 'Sandbox anlegen',
  podSandboxStatus: 'Sandbox prüfen',
  stopPodSandbox: 'Sandbox stoppen',
  removePodSandbox: 'Sandbox entfernen',
  imageStatus: 'Image suchen',
  pullImage: 'Image laden',
  createContainer: 'Container erstellen',
  startContainer: 'Container starten',
  stopContainer: 'Container stoppen',
  removeContainer: 'Container entfernen',
  listPods: 'Pods auflisten',
  getContainerEvents: 'Container beobachten',
  runtimeStatus: 'Zustand melden',
  listUsage: 'Auslastung melden',
  listPodStats: 'Verbrauch melden',
  execSync: 'Befehl ausführen',
  networkProbe: 'übers Netz prüfen',
  readLogs: 'Log lesen',
  mountDisk: 'Disk einhängen',
  unmountDisk: 'Disk aushängen',
  readDisk: 'Disk lesen',
  writeDisk: 'auf Disk schreiben',
  writeVolume: 'Dateien schreiben',
  cniAdd: 'Adresse vergeben',
  cniDel: 'Adresse freigeben',
  cniConfig: 'Pod-Netz einrichten',
  replaceRoutes: 'Routen übernehmen',
  connect: 'Verbindung öffnen',
  iptablesRestore: 'Regeln laden',
  leaseGrant: 'Lease vergeben',
  compact: 'Altes vergessen',
  watch: 'jede Änderung melden',
  memberAdd: 'Mitglied aufnehmen',
  memberPromote: 'Stimmrecht geben',
  memberRemove: 'Mitglied entfernen',
  moveLeader: 'Führung übergeben',
};

const TIMERS: Readonly<Record<Timer, string>> = {
  'client/timeouts': 'sucht unbeantwortete Anfragen',
  'informer/': 'versucht List und Watch erneut',
  'election/': 'erneuert den Leader-Lease oder bewirbt sich darum',
  'probe/': 'prüft turnusmäßig einen Container',
  'operation/': 'hat eine Anfrage fertig bearbeitet',
  backends: 'prüft die Nodes hinter den Load Balancern',
  retry: 'wiederholt, was gescheitert war',
  relist: 'sieht wieder nach den Containern',
  'status-batch': 'sendet den Status geänderter Pods',
  'pre-stop/': 'sieht, dass der preStop-Hook fertig ist',
  'post-start/': 'sieht, dass der postStart-Hook fertig ist',
  'deadline/': 'sieht, dass die Frist eines Pods um ist',
  'mount/': 'hat die Volumes eingehängt',
  'volume/': 'prüft die Volumes eines Pods erneut',
  register: 'meldet den Node an',
  'node-': 'meldet den Zustand des Nodes',
  runtime: 'fragt nach dem Zustand der Container-Runtime',
  lease: 'erneuert einen Lease oder lässt ihn ablaufen',
  eviction: 'prüft, ob der RAM knapp ist',
  'pull/': 'hat mehr von einem Image geladen',
  'run/': 'führt den Befehl eines Containers aus',
  'end/': 'sieht den Befehl eines Containers enden',
  'oom/': 'findet einen Container über seinem Speicherlimit',
  'kill/': 'beendet einen Container, dessen Frist um ist',
  'stop/': 'sieht einen Container stoppen',
  'net/': 'wartet nicht länger auf Antwort aus dem Netz',
  'exec-timeout/': 'wartet nicht länger auf einen Befehl',
  boot: 'ist hochgefahren',
  'start/': 'startet einen Dienst neu',
  cycle: 'beginnt einen Zyklus mit dem nächsten Pod der Queue',
  flush: 'reiht Pods ein, deren Back-off vorbei ist',
  leftover: 'reiht lange wartende Pods wieder ein',
  full: 'schreibt vorsorglich alle Regeln neu',
  sync: 'schreibt die geänderten Regeln',
  'close/': 'beendet einen Watch, der lange genug lief',
  bookmarks: 'meldet den Watches ihren Stand',
  reconnect: 'verbindet sich neu mit etcd',
  rewatch: 'beginnt die Watches bei etcd neu',
  deadlines: 'sucht Anfragen an etcd, die zu lange dauern',
  health: 'prüft, ob etcd antwortet',
  check: 'prüft die API-Server',
  compact: 'lässt etcd alte Revisionen vergessen',
  endpoints: 'trägt die eigene Adresse ein',
  reload: 'versucht erneut, aus etcd zu lesen',
  tick: 'prüft, ob ein Heartbeat oder eine Wahl fällig ist',
  wal: 'hat das Log auf die Disk geschrieben',
  timeout: 'gibt Anfragen auf, die zu lange warten',
  readRetry: 'fragt erneut, ob es Leseanfragen beantworten darf',
  noLeader: 'kennt schon zu lange keinen Leader',
  stop: 'ist kein Mitglied mehr und geht',
};
