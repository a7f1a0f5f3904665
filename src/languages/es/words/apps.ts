import { by } from '../../../words/en/numbers.ts';
import type { AppFacts, NodeRefusal, Refused } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { whichNodes } from './common.ts';
import { closed, counted } from './grammar.ts';
import { WORKLOAD_APPS } from './workloads.ts';

export const APPS: Words<AppFacts> = {
  ...WORKLOAD_APPS,
  'app-starts': ({ app, ready, wanted }) => `${app} arranca, ${ready} de ${wanted}`,
  'app-waits': ({ app, ready, wanted }) => `${app} espera, ${ready} de ${wanted}`,
  'app-short': ({ app, ready, wanted }) => `${app} tiene ${ready} de ${counted(wanted, 'pod')}`,
  'service-alone': ({ service }) => `nadie detrás de ${service}`,
  'service-closed': ({ service }) => `${service} no lleva a nada`,
  'rules-old': ({ nodes }) => `reglas viejas en ${whichNodes(nodes)}`,
  'app-changes': ({ app, isHeld }) => (isHeld ? `${app}: la nueva versión espera` : `${app} cambia de versión`),
  'app-answers': ({ app, percent }) => `${app} responde el ${percent} % de las veces`,

  'pods-start': () => 'Sus pods están en camino.',
  'pods-unmade': () => 'Nadie ha creado aún sus pods.',
  'pods-left': (fact) =>
    fact.by === 'scheduling'
      ? 'No hay scheduler activo: nadie asigna sus pods.'
      : 'No hay controladores activos: nadie crea sus pods.',
  'quota-reached': ({ quota, what, used, limit }) =>
    `La cuota ${quota} permite ${limit} para ${what}, y hay ${used} en uso.`,
  'claim-missing': ({ claim, isEnding }) => `El claim ${claim} ${isEnding ? 'se está eliminando' : 'no existe'}.`,
  'claim-unbound': ({ claim, message }) => `El claim ${claim} no tiene volumen: ${closed(message)}`,
  'room-awaited': ({ pod, node }) => `${pod} espera a que terminen los pods que le dejan espacio en ${node}.`,
  'volume-missing': ({ message }) => `No se puede montar un volumen: ${closed(message)}`,
  'pods-refused': ({ message }) => `El API server rechaza sus pods: ${closed(message)}`,
  'pod-fits-nowhere': ({ pod, refusals }) =>
    `Ningún nodo acepta ${pod}${refusals.length === 0 ? '' : `: ${refusals.map(refusalText).join(', ')}`}.`,
  'image-missing': ({ image }) => `La imagen ${image} no se puede descargar.`,
  'container-ends': ({ container, exitCode, reason }) =>
    `El contenedor ${container} termina una y otra vez${reason === 'OOMKilled' ? ', sin memoria' : exitCode === undefined ? '' : `, con código ${exitCode}`}.`,
  'container-unmade': ({ container, message }) => `El contenedor ${container} no puede arrancar: ${closed(message)}`,
  'container-unready': ({ container, hasProbe }) =>
    `El contenedor ${container} ${hasProbe ? 'corre, pero su sonda dice que ' : ''}no está listo.`,
  'node-unheard': ({ node }) => `${node} no informa, así que lo que corre allí no cuenta.`,
  'selector-meets-none': ({ selector, near }) =>
    `Busca pods con ${selector} y no hay ninguno.${near ? ` Sí hay pods con ${near.label}${near.namespace ? ` en el namespace ${near.namespace}` : ''}.` : ''}`,
  'port-meets-none': ({ port }) => `Envía las peticiones a un puerto llamado ${port}, y ninguno de sus pods lo tiene.`,
  'requests-lost': ({ address, node }) =>
    address === undefined
      ? 'Nadie atiende las peticiones.'
      : `Las peticiones a ${address} no reciben respuesta${node === undefined ? '' : `: esa dirección está en ${node}`}.`,
  'rules-unheard': ({ nodes }) =>
    `${by(nodes.length, `${nodes[0]} no oye`, 'Estos nodos no oyen')} al API server: sus reglas no cambian y pueden enviar peticiones a pods que ya no están.`,
};

/** Each is the same for one node and for many. */
const REFUSALS: Readonly<Record<Refused, string>> = {
  cpu: 'con poca CPU libre',
  memory: 'con poca memoria libre',
  storage: 'con poco almacenamiento libre',
  pods: 'con el máximo de pods',
  taint: 'con un taint que lo aleja',
  affinity: 'de un tipo que no pide',
  apart: 'con un pod que debe evitar',
  spread: 'con su parte ya cubierta',
  ports: 'con su puerto ocupado',
  volume: 'sin acceso a su volumen',
  claim: 'por un claim que tiene otro pod',
  cordoned: 'con cordon',
};

const refusalText = ({ nodes, because, other = '' }: NodeRefusal): string =>
  `${nodes} ${because === 'other' ? other : REFUSALS[because]}`;
