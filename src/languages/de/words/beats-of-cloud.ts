import type { CloudBeatFacts } from '../../../words/cloud-facts.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { beat, by } from './grammar.ts';

const named = (nodes: readonly string[]): string => by(nodes.length, `${nodes[0]}`, `${nodes.length} Nodes`);
const doing = (nodes: readonly string[], one: string, more: string): string =>
  `${named(nodes)} ${by(nodes.length, one, more)}`;

export const CLOUD_BEATS: Words<CloudBeatFacts, BeatText> = {
  'address-wanted': ({ service, hasCloud }) =>
    beat(
      'Du willst eine öffentliche Adresse',
      `Du willst eine öffentliche Adresse für ${service}.`,
      hasCloud
        ? 'Kubernetes hat keine zu vergeben: Sie ist „pending“.'
        : 'Hinter diesem Cluster steht keine Cloud: Sie bleibt „pending“.',
    ),
  'balancer-ordered': ({ service, isChange }) =>
    isChange
      ? beat('Änderung bestellt', `Der Cloud-Controller lässt den Load Balancer von ${service} anpassen.`)
      : beat(
          'Load Balancer bestellt',
          'Der Cloud-Controller bestellt einen Load Balancer.',
          `Ein Finalizer verhindert, dass ${service} ohne ihn verschwindet.`,
        ),
  'balancer-built': ({ address }) =>
    beat('Die Cloud liefert', 'Die Cloud hat den Load Balancer fertig.', `Seine Adresse ist ${address}.`),
  'address-published': ({ address, healthy, unhealthy }) =>
    beat(
      'Der Service hat seine Adresse',
      `Der Service zeigt jetzt ${address}.`,
      `Traffic bekommt jeder Worker, der den Health-Check besteht${healthy + unhealthy > 1 ? `: ${healthy} von ${healthy + unhealthy}` : ''}.`,
    ),
  'backends-checked': ({ passing, failing }) =>
    failing.length > 0
      ? beat(
          'Health-Check gescheitert',
          `${doing(failing, 'besteht', 'bestehen')} den Health-Check des Load Balancers nicht.`,
          'Dort kommt keine neue Verbindung an.',
        )
      : beat(
          'Health-Check bestanden',
          `${doing(passing, 'besteht', 'bestehen')} den Health-Check des Load Balancers.`,
          'Dort kommen jetzt Verbindungen an.',
        ),
  'balancer-updated': ({ service }) =>
    beat('Eine neue Node-Liste', `Der Load Balancer von ${service} bekommt eine neue Node-Liste.`),
  'balancer-cancelled': ({ service }) =>
    beat(
      'Load Balancer abbestellt',
      'Der Cloud-Controller bestellt den Load Balancer ab.',
      `Bis das erledigt ist, behält ${service} seinen Finalizer.`,
    ),
  'balancer-deleted': ({ service, isGone }) =>
    beat(
      'Die Adresse geht zurück',
      'Die Cloud hat ihn gelöscht und die Adresse zurückgenommen.',
      `Der Finalizer fällt${isGone ? `, und ${service} ist weg` : ' weg'}.`,
    ),
  'cloud-says-no': ({ action, error }) =>
    beat(
      'Die Cloud sagt Nein',
      `Die Cloud lehnt ab: ${error.slice(error.indexOf(' ') + 1)}.`,
      `Der Controller fragt erneut${action === 'EnsureLoadBalancer' ? ', immer seltener' : ''}.`,
    ),
  'machines-gone': ({ nodes }) =>
    beat(
      'Der Node wird gelöscht',
      `Die Cloud hat keine Maschine für ${named(nodes)}.`,
      `Also wartet niemand fünf Minuten: Der Cloud-Controller löscht ${by(nodes.length, 'den Node', 'die Nodes')}.`,
    ),
  'pods-collected': ({ node }) =>
    beat(
      'Seine Pods werden abgeräumt',
      `Den Node ${node} gibt es nicht mehr.`,
      'Der Pod-Garbage-Collector gibt seine Pods auf.',
    ),
  'machines-off': ({ nodes }) =>
    beat(
      'Die Maschine ist nur aus',
      `${doing(nodes, 'ist', 'sind')} laut Cloud nur ausgeschaltet.`,
      `${by(nodes.length, 'Der Node bleibt', 'Die Nodes bleiben')}, mit dem Taint „shutdown“.`,
    ),
  'nodes-uninitialized': ({ nodes }) =>
    beat(
      'Ein neuer Node, mit Taint',
      `${doing(nodes, 'kommt', 'kommen')} mit dem Taint „uninitialized“ dazu.`,
      'Pods bleiben fern, bis der Cloud-Controller da war.',
    ),
  'nodes-initialized': ({ nodes }) =>
    beat(
      'Die Cloud kennt die Maschine',
      `Der Cloud-Controller schlägt ${named(nodes)} nach.`,
      'Er trägt Zone, Typ und Adressen ein und entfernt den Taint.',
    ),
  'routes-missing': ({ nodes }) =>
    beat(
      'Eine Route fehlt',
      `Keine Route führt zu den Pods von ${named(nodes)}.`,
      '„NetworkUnavailable“ hält neue Pods fern.',
    ),
  'routes-made': ({ nodes }) =>
    beat(
      'Eine Route entsteht',
      `Die Cloud routet jetzt zu den Pods von ${named(nodes)}.`,
      'Pods anderer Nodes können sie erreichen.',
    ),
};
