import type { AppFacts, NodeRefusal, Refused } from '../facts.ts';
import type { Words } from '../language.ts';
import { WORKLOAD_APPS } from './workloads.ts';

export const APPS: Words<AppFacts> = {
  ...WORKLOAD_APPS,
  'app-starts': ({ app, ready, wanted }) => `${app} starts, ${ready} of ${wanted}`,
  'app-waits': ({ app, ready, wanted }) => `${app} waits, ${ready} of ${wanted}`,
  'app-short': ({ app, ready, wanted }) => `${app} has ${ready} of ${wanted} pods`,
  'service-alone': ({ service }) => `nobody behind ${service}`,
  'service-closed': ({ service }) => `${service} leads nowhere`,
  'rules-old': ({ nodes }) => `old rules on ${nodes.length === 1 ? nodes[0] : `${nodes.length} nodes`}`,
  'app-changes': ({ app, isHeld }) => (isHeld ? `${app}: the new version waits` : `${app} changes its version`),
  'app-answers': ({ app, percent }) => `${app} answers ${percent} % of requests`,

  'pods-start': () => 'Its pods are on their way.',
  'pods-unmade': () => 'Nobody has made its pods yet.',
  'pods-left': ({ by }) =>
    by === 'scheduling'
      ? 'No scheduler works, so nobody gives its pods a place.'
      : 'No controller works, so nobody makes its pods.',
  'quota-reached': ({ quota, what, used, limit }) =>
    `The quota ${quota} allows ${limit} for ${what}, and ${used} is used.`,
  'claim-missing': ({ claim, isEnding }) => `The claim ${claim} ${isEnding ? 'is being deleted' : 'does not exist'}.`,
  'claim-unbound': ({ claim, message }) => `The claim ${claim} has no volume: ${message.replace(/\.?$/, '.')}`,
  'room-awaited': ({ pod, node }) => `${pod} waits until the pods that make room for it on ${node} have ended.`,
  'volume-missing': ({ message }) => `A volume cannot be mounted: ${message.replace(/\.?$/, '.')}`,
  'pods-refused': ({ message }) => `The API server refuses its pods: ${message.replace(/\.?$/, '.')}`,
  'pod-fits-nowhere': ({ pod, refusals }) =>
    refusals.length === 0 ? `No node takes ${pod}.` : `No node takes ${pod}: ${refusals.map(refusalText).join(', ')}.`,
  'image-missing': ({ image }) => `The image ${image} cannot be pulled.`,
  'container-ends': ({ container, exitCode, reason }) => {
    const why =
      reason === 'OOMKilled' ? ', out of memory' : exitCode === undefined ? '' : `, with exit code ${exitCode}`;
    return `Container ${container} ends again and again${why}.`;
  },
  'container-unmade': ({ container, message }) =>
    `Container ${container} cannot start: ${message.replace(/\.?$/, '.')}`,
  'container-unready': ({ container, hasProbe }) =>
    hasProbe
      ? `Container ${container} runs, but its probe says that it is not ready.`
      : `Container ${container} is not ready.`,
  'node-unheard': ({ node }) => `${node} does not report, so what runs there does not count.`,
  'selector-meets-none': ({ selector, near }) => {
    const none = `It looks for pods with ${selector}, and there are none.`;
    if (near === undefined) return none;
    return `${none} Pods with ${near.label} exist${near.namespace === undefined ? '' : ` in namespace ${near.namespace}`}.`;
  },
  'port-meets-none': ({ port }) => `It sends requests to a port named ${port}, and none of its pods has one.`,
  'requests-lost': ({ address, node }) =>
    address === undefined
      ? 'Requests find nobody who takes them.'
      : `Requests to ${address} get no answer${node === undefined ? '' : `: that address is on ${node}`}.`,
  'rules-unheard': ({ nodes }) => {
    const [who, whose] = nodes.length === 1 ? [nodes[0], 'its rules'] : ['These nodes', 'their rules'];
    return `${who} cannot hear the API server: ${whose} stay as they are, and may send requests to pods that are gone.`;
  },
};

const ONE: Readonly<Record<Refused, string>> = {
  cpu: 'has too little CPU free',
  memory: 'has too little memory free',
  storage: 'has too little storage free',
  pods: 'has as many pods as it takes',
  taint: 'keeps it away with a taint',
  affinity: 'is not of the kind that it asks for',
  apart: 'has a pod that it must not be beside',
  spread: 'would have more than its share',
  ports: 'has its port taken',
  volume: 'cannot reach its volume',
  claim: 'cannot give it a claim that another pod holds',
  cordoned: 'is cordoned',
};

function refusalText({ nodes, because, other = '' }: NodeRefusal): string {
  if (because === 'other') return `${nodes} ${other}`;
  const text =
    nodes === 1
      ? ONE[because]
      : ONE[because].replace(/^has /, 'have ').replace(/^is /, 'are ').replace('keeps', 'keep');
  return `${nodes} ${text}`;
}
