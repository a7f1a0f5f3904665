import type { Call, Kept, MessageFacts, RaftKind, ReplyOutcome } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { wordsOf } from '../../../words/say.ts';
import { CLOUD_LABELS } from './cloud.ts';
import { CHANGES } from './common.ts';
import { aKind, counted } from './grammar.ts';

export const LABELS: Words<MessageFacts> = {
  ...CLOUD_LABELS,
  'command-given': ({ command }) => command,
  'etcdctl-given': ({ call }) => ASKED[call],

  'request-passed-on': ({ request }) => wordsOf(LABELS, request),
  'answer-passed-on': ({ status }) => statusLabel(status),
  'path-wanted': ({ path }) => (/^\/(health|live|ready)z/.test(path) ? '¿cómo estás?' : path),
  'binding-wanted': ({ pod, node }) => (node === undefined ? `un nodo para ${pod}` : `${pod} va a ${node}`),
  'object-wanted': (wish) => {
    const { who, verb, kind, resource, name = kind, subresource } = wish;
    if (kind === 'Event') return 'anota lo que pasó';
    switch (verb) {
      case 'watch':
        return `observa ${resource}`;
      case 'list':
        return `¿qué ${resource} hay?`;
      case 'read':
        return who === 'kubectl' ? `¿ya existe ${name}?` : `¿cómo va ${name}?`;
      case 'create':
        return created(wish);
      case 'delete':
        return `borra ${name}`;
      default:
        if (kind === 'Lease') return 'sigo aquí';
        return subresource === 'status' ? `estado de ${name}` : `cambia ${name}`;
    }
  },
  answered: ({ status }) => statusLabel(status),
  'watch-continues': () => 'nada nuevo',
  'change-told': ({ kind, name, change, more }) => `${thing(kind, name)} ${CHANGES[change]}${andMore(more)}`,
  'watch-closed': () => 'cierra un watch',
  'watch-stopped': () => 'cierra su watch',

  'revision-compared': () => '¿sigue igual?',
  'storing-wanted': ({ what, isDeletion, more }) => `${isDeletion ? 'borra' : 'guarda'} ${kept(what)}${andMore(more)}`,
  stored: () => 'guardado',
  'not-stored': () => 'otro se adelantó',
  'key-read': ({ key }) => `¿cómo va ${kept({ key })}?`,
  'key-answered': () => 'aquí está',
  'etcd-refuses': ({ error }) => error,
  'revision-told': () => 'nada nuevo',
  committed: ({ what, change, more }) => `${kept(what)} ${CHANGES[change]}${andMore(more)}`,
  'raft-said': ({ kind, entries, isRefusal }) => {
    if (isRefusal) return kind === 'appendResponse' ? 'faltan entradas' : 'vota no';
    return kind === 'append' && entries > 0 ? `escribe ${counted(entries, 'entrada')}` : RAFT[kind];
  },
  greeted: () => 'presente',

  'machine-started': () => 'encendida',
  'process-started': () => 'inicia',
  'process-told-to-end': () => 'termina',
  'process-end-seen': () => 'terminó',
  'service-switched': ({ service, runs }) => `${runs ? 'inicia' : 'detén'} ${service}`,
  'container-told': () => 'cambió un contenedor',
  'image-progress': () => 'parte de la imagen',
  'disk-measured': () => 'uso de disco',
  'memory-short': () => 'falta memoria',
  'reach-failed': () => 'nadie responde',
  'connection-lost': () => 'conexión perdida',
  'connection-closed': () => 'sin API server',

  called: ({ call, of }) => (call === 'pullImage' && of !== undefined ? `trae ${of}` : ASKED[call]),
  'call-answered': ({ call, error, isYes }) => {
    if (error !== undefined) return 'falló';
    return isYes === undefined ? (DONE[call] ?? 'hecho') : isYes ? 'sí' : 'no';
  },
  replied: ({ outcome, address }) => address ?? OUTCOMES[outcome],
  'message-sent': () => 'un mensaje',
};

/** `3 pods para web-55f6b`, `crea Service web`. */
function created({ kind, name, owner, count = 1 }: MessageFacts['object-wanted']): string {
  const what = count > 1 ? counted(count, spelled(kind)) : aKind(spelled(kind));
  if (owner !== undefined) return `${what} para ${owner}`;
  return name === undefined || count > 1 ? what : `crea ${spelled(kind)} ${name}`;
}

const STATUSES: Readonly<Record<number, string>> = {
  201: 'creado',
  401: 'desconocido',
  403: 'prohibido',
  404: 'no existe',
  409: 'otro se adelantó',
  410: 'muy antiguo',
  422: 'no válido',
  429: 'demasiadas a la vez',
};

const statusLabel = (status: number): string => STATUSES[status] ?? (status < 400 ? 'hecho' : 'falló');
const andMore = (more: number): string => (more > 0 ? ` +${more}` : '');
const spelled = (kind: string): string => (kind === 'Pod' ? 'pod' : kind);
const thing = (kind: string, name: string): string =>
  kind === 'Event' ? 'una nota' : kind === 'Node' ? name : `${spelled(kind)} ${name}`;
const kept = (what: Kept): string => ('key' in what ? what.key.replace(/.*\//, '') : thing(what.kind, what.name));

const RAFT: Readonly<Record<RaftKind, string>> = {
  append: 'confirmado',
  appendResponse: 'escrito',
  preVote: '¿votarías por mí?',
  preVoteResponse: 'sí',
  vote: 'pide el voto',
  voteResponse: 'vota sí',
  heartbeat: 'aún lidera',
  heartbeatResponse: 'oído',
  snapshot: 'copia total',
  timeoutNow: 'relévame',
  propose: 'para escribir',
  readIndex: '¿qué es lo último?',
  readIndexResponse: 'lo último',
};

const ASKED: Readonly<Record<Call, string>> = {
  runPodSandbox: 'pide un sandbox',
  podSandboxStatus: '¿cómo va el sandbox?',
  stopPodSandbox: 'detén el sandbox',
  removePodSandbox: 'quita el sandbox',
  imageStatus: '¿tienes la imagen?',
  pullImage: 'trae la imagen',
  createContainer: 'crea un contenedor',
  startContainer: 'inicia el contenedor',
  stopContainer: 'detén el contenedor',
  removeContainer: 'quita el contenedor',
  listPods: '¿qué pods tienes?',
  getContainerEvents: 'observa contenedores',
  runtimeStatus: '¿cómo estás?',
  listUsage: '¿cuánta carga hay?',
  listPodStats: '¿cuánto usan los pods?',
  execSync: 'ejecuta esto',
  networkProbe: '¿responde?',
  readLogs: '¿qué dice el log?',
  mountDisk: 'monta el disco',
  unmountDisk: 'desmonta el disco',
  readDisk: 'lee el disco',
  writeDisk: 'escribe en el disco',
  writeVolume: 'escribe archivos',
  cniAdd: 'pide una dirección',
  cniDel: 'libera una dirección',
  cniConfig: 'ajustes de red',
  replaceRoutes: 'rutas a otros pods',
  connect: 'petición',
  iptablesRestore: 'reglas nuevas',
  leaseGrant: 'pide un lease',
  compact: 'olvida lo viejo',
  watch: 'observa cada cambio',
  memberAdd: 'nuevo miembro',
  memberPromote: 'da voto a un miembro',
  memberRemove: 'sale un miembro',
  moveLeader: 'otro líder',
};

const DONE: Readonly<Partial<Record<Call, string>>> = {
  runPodSandbox: 'sandbox listo',
  pullImage: 'imagen lista',
  createContainer: 'creado',
  startContainer: 'iniciado',
  stopContainer: 'detenido',
  cniAdd: 'conectado',
};

const OUTCOMES: Readonly<Record<ReplyOutcome, string>> = {
  done: 'hecho',
  refused: 'rechazado',
  'no-name': 'nadie se llama así',
  'no-answer': 'sin respuesta',
};
