import { by } from '../../../words/en/numbers.ts';
import type { NewsFacts, WrittenRules } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { theObject } from './grammar.ts';
import { al, del, El, el } from './speakers.ts';

const TRIES_AGAIN = 'con lo que sabe y reintenta.';

export const NEWS: Words<NewsFacts> = {
  'request-checked': ({ isKnown }) =>
    isKnown
      ? 'El API server revisa la petición y escribe en etcd.'
      : 'El API server revisa la petición: quién pide (autenticación), si puede (autorización), si se permite aquí (admisión) y si está bien formada (validación). Luego escribe en etcd.',
  'object-looked-for': ({ kind, name }) => `kubectl pregunta al API server si ya existe ${theObject(kind, name)}.`,
  'object-missing': ({ kind, name }) =>
    `El API server no tiene ${theObject(kind, name)} (404), así que kubectl crea el objeto.`,
  'write-refused': ({ who }) =>
    `El API server rechaza una escritura ${del(who)} (409 Conflict): el objeto cambió desde que se leyó. Hay que releerlo y reintentar.`,
  'node-known': ({ who }) => `${El(who)} quiere registrar su nodo. Ya está registrado (409): sigue con ese.`,

  'pod-queued': ({ pod }) => `El scheduler se entera del pod ${pod}, que no tiene nodo, y lo pone en su cola.`,
  'pod-taken': ({ who, pod }) => `${El(who)} se entera de que el pod ${pod} es suyo y se pone a trabajar.`,
  'deployment-seen': ({ deployment }) =>
    `El controlador de Deployments se entera de ${deployment}. Observa el API server; nadie lo llama.`,
  'sandbox-wanted': ({ who, pod }) =>
    `${El(who)} pide al runtime un sandbox para ${pod}: la red propia del pod, con su dirección.`,
  'image-pulled': ({ who, image }) => `${El(who)} descarga ${image}. El kubelet espera.`,
  'container-wanted': ({ who, container, image }) =>
    `${El(who)} manda crear el contenedor ${container} con ${image}, y luego iniciarlo.`,
  'container-stopped': ({ who, seconds }) =>
    `${El(who)} manda detener un contenedor: primero con una señal y, tras ${seconds} s, a la fuerza.`,
  'process-ended': ({ who, exitCode, why }) =>
    `${El(who)} terminó con código ${exitCode}${why ? `: ${ENDS_ITSELF[why]}` : ''}.`,
  'rules-written': ({ node, rules }) => `kube-proxy reescribe el filtro de paquetes de ${node}: ${meaning(rules)}.`,

  'peer-unreachable': ({ who, whom }) => `${El(who)} no llega ${al(whom)}. Sigue ${TRIES_AGAIN}`,
  'peer-lost': ({ who, whom }) => `${El(who)} perdió la conexión con ${el(whom)}. Sigue ${TRIES_AGAIN}`,
  'client-turned-away': ({ whom }) =>
    `El balanceador no encuentra un API server para ${el(whom)} y cierra la conexión. El cliente sigue ${TRIES_AGAIN}`,
};

const ENDS_ITSELF = {
  'lease-lost': 'era el líder, pasó 10 s sin poder renovar su Lease y no debe actuar sin él',
  'no-member': 'no es miembro del grupo, o perdió los datos que un miembro debe tener',
};

function meaning(rules: WrittenRules): string {
  if (rules.of === 'many') return 'ahora las conexiones a direcciones virtuales van adonde dicen estas reglas';
  if (rules.of === 'removed') return `el Service ${rules.service} ya no tiene dirección allí`;
  const { service, address, pods } = rules;
  const where =
    pods === 0
      ? 'se rechazan, porque no tiene pods listos'
      : `van a ${by(pods, 'su único pod', `uno de sus ${pods} pods`)}`;
  return `ahora las conexiones al Service ${service} (${address}) ${where}`;
}
