import type { Call, Kept, MessageFacts, OwnFacts, Timer } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { CLOUD_MESSAGES } from './cloud.ts';
import { CHANGES } from './common.ts';
import { aKind, closed, counted, de, theObject } from './grammar.ts';
import { al, del, El, el } from './speakers.ts';

export const MESSAGES: Words<MessageFacts> = {
  ...CLOUD_MESSAGES,
  'command-given': ({ command }) => `Tú: ${command}`,
  'etcdctl-given': ({ call }) => `Usas etcdctl para ${CALLS[call]}.`,

  'request-passed-on': () => 'El balanceador pasa la petición a un API server.',
  'answer-passed-on': ({ whom, status }) => `El balanceador pasa la respuesta ${al(whom)} (${status}).`,
  'path-wanted': ({ who, path }) => `${El(who)} pide ${path} al API server.`,
  'binding-wanted': ({ who, pod }) => `${El(who)} pide al API server asignar el pod ${pod} a un nodo.`,
  'object-wanted': ({ who, verb, kind, resource, name, subresource }) => {
    const one = subresource ? `el ${subresource} ${de(theObject(kind, name))}` : theObject(kind, name);
    return `${El(who)} pide al API server ${VERBS[verb]} ${name ? one : verb === 'create' ? aKind(kind) : resource}.`;
  },
  answered: ({ who, whom, status, message }) =>
    `${El(who)} responde ${al(whom)}${status < 400 ? `: ${status === 201 ? 'creado' : 'hecho'} (${status}).` : ` con ${status}${message ? `: ${closed(message)}` : '.'}`}`,
  'watch-continues': ({ who, whom }) => `${El(who)} dice ${al(whom)} por dónde va su watch.`,
  'change-told': ({ who, whom, kind, name, change, more }) =>
    `${El(who)} avisa ${al(whom)}: ${theObject(kind, name)} ${CHANGES[change]}${others(more)}.`,
  'watch-closed': ({ who, whom }) => `${El(who)} cierra un watch ${del(whom)}, como hace cada tanto.`,
  'watch-stopped': ({ who, whom }) => `${El(who)} cierra un watch con ${el(whom)}.`,

  'revision-compared': () => 'El API server compara con lo que tiene etcd.',
  'storing-wanted': ({ what, isDeletion, more }) =>
    `El API server pide a etcd ${isDeletion ? 'eliminar' : 'guardar'} ${kept(what)}${more > 0 ? ` y ${more} más` : ''}.`,
  stored: () => 'etcd responde que está guardado.',
  'not-stored': () => 'etcd responde que otro se adelantó: no se guarda nada.',
  'key-read': ({ key }) => `El API server lee ${key} de etcd.`,
  'key-answered': () => 'etcd responde con lo que tiene.',
  'etcd-refuses': ({ who, error }) => `${El(who)} responde: ${error}.`,
  'revision-told': () => 'etcd dice al API server por dónde va su watch.',
  committed: ({ what, change, more }) =>
    `etcd confirma y avisa al API server: ${kept(what)} ${CHANGES[change]}${others(more)}.`,
  'raft-said': ({ who, whom }) => `${El(who)} envía ${al(whom)} un mensaje del protocolo Raft.`,
  greeted: ({ who, whom }) => `${El(who)} dice ${al(whom)} que está ahí.`,

  'machine-started': ({ machine }) => `${machine} se enciende.`,
  'process-started': ({ who }) => `${El(who)} arranca.`,
  'process-told-to-end': ({ who, whom }) => `${El(who)} pide ${al(whom)} que termine (SIGTERM).`,
  'process-end-seen': ({ who, whom, exitCode }) => `${El(who)} ve que ${el(whom)} termina con código ${exitCode}.`,
  'service-switched': ({ service, host, runs }) =>
    `El servicio ${service} de ${host} se ${runs ? 'inicia' : 'detiene'}.`,
  'container-told': ({ who }) => `${El(who)} dice al kubelet que un contenedor arrancó o terminó.`,
  'image-progress': ({ who }) => `${El(who)} descargó otra parte de la imagen.`,
  'disk-measured': ({ who }) => `${El(who)} dice al kubelet cuánto ha escrito un pod.`,
  'memory-short': ({ who }) => `${El(who)} dice al kubelet que falta memoria.`,
  'reach-failed': ({ who, whom }) => `${El(who)} no llega ${al(whom)}.`,
  'connection-lost': ({ who, whom }) => `${El(who)} perdió la conexión con ${el(whom)}.`,
  'connection-closed': ({ whom }) => `El balanceador no encuentra un API server para ${el(whom)} y cierra la conexión.`,

  called: ({ who, whom, call, of }) =>
    `${El(who)} pide ${al(whom)} ${CALLS[call]}${of === undefined ? '' : ` (${of})`}.`,
  'call-answered': ({ who, call, error }) =>
    `${El(who)} responde: ${error === undefined ? 'hecho' : `no pudo ${CALLS[call]} (${error})`}.`,
  replied: ({ who, whom }) => `${El(who)} responde ${al(whom)}.`,
  'message-sent': ({ who, whom, type }) => `${El(who)} envía un mensaje ${al(whom)} (${type}).`,
};

export const OWN: Words<OwnFacts> = {
  command: ({ command }) => command,
  'turn-awaited': () => 'espera su turno',
  'timer-awaited': ({ key }) => `espera: ${key}`,
  'work-continues': ({ who }) => `${El(who)} sigue con lo que empezó.`,
  'timer-rang': ({ who, timer }) => `${El(who)} ${timer === undefined ? 'hace lo que tenía previsto' : TIMERS[timer]}.`,
  'key-due': ({ who, key }) => `${El(who)} vuelve a revisar ${key}, como tenía previsto.`,
  'controller-due': ({ who }) => `${El(who)} echa un vistazo, como tenía previsto.`,
  'model-failed': ({ who }) => `${El(who)} falló y se reinicia: es un error de este modelo, no tuyo.`,
};

const kept = (what: Kept): string => ('key' in what ? what.key : theObject(what.kind, what.name));
const others = (more: number): string => (more > 0 ? `, y hay ${counted(more, 'cambio')} más` : '');

const VERBS = {
  watch: 'observar',
  list: 'listar',
  read: 'leer',
  create: 'crear',
  replace: 'reemplazar',
  change: 'cambiar',
  delete: 'eliminar',
} as const;

const CALLS: Readonly<Record<Call, string>> = {
  runPodSandbox: 'crear un sandbox para el pod',
  podSandboxStatus: 'informar del sandbox y sus contenedores',
  stopPodSandbox: 'detener el sandbox',
  removePodSandbox: 'quitar el sandbox',
  imageStatus: 'comprobar si tiene la imagen',
  pullImage: 'descargar la imagen',
  createContainer: 'crear un contenedor',
  startContainer: 'iniciar un contenedor',
  stopContainer: 'detener un contenedor',
  removeContainer: 'quitar un contenedor',
  listPods: 'listar sus pods',
  getContainerEvents: 'avisar de cada contenedor que arranca o termina',
  runtimeStatus: 'informar de su estado',
  listUsage: 'medir la CPU y la memoria de cada contenedor',
  listPodStats: 'medir lo que usan los pods',
  execSync: 'ejecutar un comando en un contenedor',
  networkProbe: 'sondear el contenedor por la red',
  readLogs: 'leer un log',
  mountDisk: 'montar un disco',
  unmountDisk: 'desmontar un disco',
  readDisk: 'leer un disco',
  writeDisk: 'escribir en un disco',
  writeVolume: 'escribir un volumen',
  cniAdd: 'conectar el sandbox a la red de pods',
  cniDel: 'desconectar el sandbox de la red de pods',
  cniConfig: 'aplicar la configuración de la red de pods',
  replaceRoutes: 'aplicar las rutas a los pods de otros nodos',
  connect: 'abrir una conexión',
  iptablesRestore: 'cargar reglas en el filtro de paquetes',
  leaseGrant: 'conceder un lease',
  compact: 'olvidar revisiones viejas',
  watch: 'avisar de cada cambio desde ahora',
  memberAdd: 'añadir un miembro',
  memberPromote: 'dar voto a un learner',
  memberRemove: 'quitar un miembro',
  moveLeader: 'ceder el liderazgo',
};

const TIMERS: Readonly<Record<Timer, string>> = {
  'client/timeouts': 'busca peticiones sin responder',
  'informer/': 'reintenta listar y observar lo que perdió de vista',
  'election/': 'renueva su lease de líder, o intenta conseguirlo',
  'probe/': 'sondea un contenedor, según su periodo',
  'operation/': 'terminó de atender una petición',
  backends: 'comprueba la salud de los nodos de sus balanceadores',
  retry: 'reintenta lo que falló',
  relist: 'vuelve a revisar sus contenedores',
  'status-batch': 'envía el estado de los pods que cambiaron',
  'pre-stop/': 've que terminó el hook preStop',
  'post-start/': 've que terminó el hook postStart',
  'deadline/': 've que un pod agotó su tiempo',
  'mount/': 'montó los volúmenes',
  'volume/': 'vuelve a revisar los volúmenes de un pod',
  register: 'registra su nodo',
  'node-': 'informa de cómo está su nodo',
  runtime: 'pregunta cómo está el runtime',
  lease: 'revisa un lease: se renueva o vence',
  eviction: 'mira si falta memoria',
  'pull/': 'descargó otra parte de una imagen',
  'run/': 'ejecuta el comando de un contenedor',
  'end/': 've terminar el comando de un contenedor',
  'oom/': 'encuentra un contenedor que supera su límite de memoria',
  'kill/': 'mata un contenedor que agotó su plazo para detenerse',
  'stop/': 've detenerse un contenedor',
  'net/': 'deja de esperar una respuesta de la red',
  'exec-timeout/': 'deja de esperar un comando',
  boot: 'terminó de arrancar',
  'start/': 'reinicia un servicio',
  cycle: 'empieza un ciclo con el siguiente pod de su cola',
  flush: 'pone en cola los pods que cumplieron su back-off',
  leftover: 'vuelve a poner en cola los pods que llevan mucho esperando',
  full: 'reescribe todas sus reglas, por si alguien las cambió',
  sync: 'escribe las reglas que cambiaron',
  'close/': 'cierra un watch que ya duró bastante',
  bookmarks: 'dice a sus observadores por dónde van',
  reconnect: 'se reconecta a etcd',
  rewatch: 'reabre sus watches de etcd',
  deadlines: 'busca peticiones a etcd que tardan demasiado',
  health: 'comprueba si etcd responde',
  check: 'pregunta a los API servers si están bien',
  compact: 'hace que etcd olvide revisiones viejas',
  endpoints: 'anota su propia dirección',
  reload: 'reintenta leer de etcd',
  tick: 'mira si toca un latido o una elección',
  wal: 'escribió su log en disco',
  timeout: 'abandona peticiones que esperaron demasiado',
  readRetry: 'vuelve a preguntar si puede responder lecturas',
  noLeader: 'lleva demasiado sin líder',
  stop: 'se va: ya no es miembro',
};
