import type { AppFacts, NodeRefusal, Refused } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { by, count, ended } from './grammar.ts';
import { WORKLOAD_APPS } from './workloads.ts';

export const APPS: Words<AppFacts> = {
  ...WORKLOAD_APPS,
  'app-starts': ({ app, ready, wanted }) => `${app} startet, ${ready} von ${wanted}`,
  'app-waits': ({ app, ready, wanted }) => `${app} wartet, ${ready} von ${wanted}`,
  'app-short': ({ app, ready, wanted }) => `${app} hat ${ready} von ${count(wanted, 'Pod')}`,
  'service-alone': ({ service }) => `niemand hinter ${service}`,
  'service-closed': ({ service }) => `${service} führt ins Leere`,
  'rules-old': ({ nodes }) => `alte Regeln auf ${nodes.length === 1 ? nodes[0] : `${nodes.length} Nodes`}`,
  'app-changes': ({ app, isHeld }) => (isHeld ? `${app}: neue Version wartet` : `${app} wechselt die Version`),
  'app-answers': ({ app, percent }) => `${app} antwortet zu ${percent} %`,
  'pods-start': () => 'Die Pods sind unterwegs.',
  'pods-unmade': () => 'Noch hat niemand die Pods angelegt.',
  'pods-left': ({ by: work }) =>
    work === 'scheduling'
      ? 'Kein Scheduler arbeitet, also bekommen die Pods keinen Platz.'
      : 'Kein Controller arbeitet, also legt niemand die Pods an.',
  'quota-reached': ({ quota, what, used, limit }) =>
    `Die Quota ${quota} erlaubt ${limit} für ${what}; belegt: ${used}.`,
  'claim-missing': ({ claim, isEnding }) => `Der Claim ${claim} ${isEnding ? 'wird gelöscht' : 'existiert nicht'}.`,
  'claim-unbound': ({ claim, message }) => `Der Claim ${claim} hat kein Volume: ${ended(message)}`,
  'room-awaited': ({ pod, node }) => `${pod} wartet auf das Ende der Pods, die ihm auf ${node} Platz machen.`,
  'volume-missing': ({ message }) => `Ein Volume lässt sich nicht einhängen: ${ended(message)}`,
  'pods-refused': ({ message }) => `Der API-Server lehnt die Pods ab: ${ended(message)}`,
  'pod-fits-nowhere': ({ pod, refusals }) =>
    `Kein Node nimmt ${pod}${refusals.length === 0 ? '' : `: ${refusals.map(refusalText).join(', ')}`}.`,
  'image-missing': ({ image }) => `Das Image ${image} lässt sich nicht laden.`,
  'container-ends': ({ container, exitCode, reason }) =>
    `Container ${container} endet immer wieder${reason === 'OOMKilled' ? ' aus Speichermangel' : exitCode === undefined ? '' : ` mit Exit-Code ${exitCode}`}.`,
  'container-unmade': ({ container, message }) => `Container ${container} kann nicht starten: ${ended(message)}`,
  'container-unready': ({ container, hasProbe }) =>
    `Container ${container} ${hasProbe ? 'läuft, ist aber laut seiner Probe' : 'ist'} nicht bereit.`,
  'node-unheard': ({ node }) => `${node} meldet sich nicht, also zählt nicht, was dort läuft.`,
  'selector-meets-none': ({ selector, near }) => {
    const none = `Er sucht Pods mit ${selector} und findet keine.`;
    return near === undefined
      ? none
      : `${none} Es gibt Pods mit ${near.label}${near.namespace === undefined ? '' : ` im Namespace ${near.namespace}`}.`;
  },
  'port-meets-none': ({ port }) => `Er schickt Anfragen an einen Port namens ${port}, den keiner seiner Pods hat.`,
  'requests-lost': ({ address, node }) =>
    address === undefined
      ? 'Niemand nimmt die Anfragen an.'
      : `Anfragen an ${address} bleiben ohne Antwort${node === undefined ? '' : `: Die Adresse liegt auf ${node}`}.`,
  'rules-unheard': ({ nodes }) =>
    `${by(nodes.length, `${nodes[0]} hört`, 'Diese Nodes hören')} den API-Server nicht: Die Regeln dort bleiben stehen und können zu Pods führen, die weg sind.`,
};

/** What such a node has. */
const HAS: Readonly<Record<Refused, string>> = {
  cpu: 'zu wenig CPU frei',
  memory: 'zu wenig RAM frei',
  storage: 'zu wenig Speicherplatz frei',
  pods: 'schon die Höchstzahl an Pods',
  taint: 'einen Taint',
  affinity: 'nicht die verlangten Merkmale',
  apart: 'einen Pod, den er meiden muss',
  spread: 'den eigenen Anteil schon erreicht',
  ports: 'seinen Port vergeben',
  volume: 'keinen Zugang zu seinem Volume',
  claim: 'keinen Zugriff auf den belegten Claim',
  cordoned: 'eine Sperre (Cordon)',
};

const refusalText = ({ nodes, because, other = '' }: NodeRefusal): string =>
  because === 'other' ? `${nodes} ${other}` : `${count(nodes, 'hat', 'haben')} ${HAS[because]}`;
