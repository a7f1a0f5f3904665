import type { CloudBeatFacts } from '../cloud-facts.ts';
import type { BeatText, Words } from '../language.ts';

const named = (nodes: readonly string[]): string => (nodes.length === 1 ? `${nodes[0]}` : `${nodes.length} nodes`);
const each = (nodes: readonly string[], one: string, several: string): string => (nodes.length === 1 ? one : several);

function firstChecks(healthy: number, unhealthy: number): string {
  if (unhealthy > 0) return `Nodes that pass the health check get its traffic: ${healthy} of ${healthy + unhealthy}.`;
  return healthy > 1
    ? `All ${healthy} workers pass the health check, and get its traffic.`
    : 'Every worker that passes the health check gets its traffic.';
}

export const CLOUD_BEATS: Words<CloudBeatFacts, BeatText> = {
  'address-wanted': ({ service, hasCloud }) => ({
    title: 'You ask for a public address',
    lead: `You ask for a public address for ${service}.`,
    rest: hasCloud
      ? 'Kubernetes has none to give: it is “pending”.'
      : 'No cloud stands behind this cluster: it stays “pending”.',
  }),
  'balancer-ordered': ({ service, isChange }) =>
    isChange
      ? {
          title: 'A change is ordered',
          lead: `The cloud controller has the load balancer of ${service} brought up to date.`,
          rest: '',
        }
      : {
          title: 'A load balancer is ordered',
          lead: 'The cloud controller orders a load balancer.',
          rest: `A finalizer keeps ${service} from going without it.`,
        },
  'balancer-built': ({ address }) => ({
    title: 'The cloud delivers',
    lead: 'The cloud has the load balancer ready.',
    rest: `Its address is ${address}.`,
  }),
  'address-published': ({ address, healthy, unhealthy }) => ({
    title: 'The Service gets its address',
    lead: `The Service now shows ${address}.`,
    rest: firstChecks(healthy, unhealthy),
  }),
  'backends-checked': ({ passing, failing }) =>
    failing.length > 0
      ? {
          title: 'A health check fails',
          lead: `${named(failing)} ${each(failing, 'fails', 'fail')} the load balancer’s health check.`,
          rest: 'No new connection comes in there.',
        }
      : {
          title: 'A health check passes',
          lead: `${named(passing)} ${each(passing, 'passes', 'pass')} the load balancer’s health check.`,
          rest: 'Connections come in there now.',
        },
  'balancer-updated': ({ service }) => ({
    title: 'A new list of nodes',
    lead: `The load balancer of ${service} gets a new list of nodes.`,
    rest: '',
  }),
  'balancer-cancelled': ({ service }) => ({
    title: 'The load balancer is cancelled',
    lead: 'The cloud controller cancels the load balancer.',
    rest: `Until that is done, ${service} keeps its finalizer.`,
  }),
  'balancer-deleted': ({ service, isGone }) => ({
    title: 'The address is given back',
    lead: 'The cloud has deleted it, and taken its address back.',
    rest: `The finalizer comes off${isGone ? `, and ${service} is gone` : ''}.`,
  }),
  'cloud-says-no': ({ action, error }) => ({
    title: 'The cloud says no',
    lead: `The cloud refuses: ${error.slice(error.indexOf(' ') + 1)}.`,
    rest:
      action === 'EnsureLoadBalancer'
        ? 'The controller asks again, less and less often.'
        : 'The controller will ask again.',
  }),
  'machines-gone': ({ nodes }) => ({
    title: 'The Node is deleted',
    lead: `The cloud has no machine for ${named(nodes)}.`,
    rest: `So nobody waits five minutes: the cloud controller deletes ${each(nodes, 'the Node', 'the Nodes')}.`,
  }),
  'pods-collected': ({ node }) => ({
    title: 'Its pods are cleared away',
    lead: `There is no Node ${node} any more.`,
    rest: 'The pod garbage collector gives up the pods that were bound to it.',
  }),
  'machines-off': ({ nodes }) => ({
    title: 'The machine is only off',
    lead: `The cloud says that ${named(nodes)} ${each(nodes, 'is', 'are')} only switched off.`,
    rest: `${each(nodes, 'The Node stays', 'The Nodes stay')}, with the taint “shutdown”.`,
  }),
  'nodes-uninitialized': ({ nodes }) => ({
    title: 'A node joins, tainted',
    lead: `${named(nodes)} ${each(nodes, 'joins', 'join')} with the taint “uninitialized”.`,
    rest: 'Pods keep away until the cloud controller has been there.',
  }),
  'nodes-initialized': ({ nodes }) => ({
    title: 'The cloud knows the machine',
    lead: `The cloud controller looks up ${named(nodes)}.`,
    rest: 'It writes zone, type and addresses, and takes the taint off.',
  }),
  'routes-missing': ({ nodes }) => ({
    title: 'A route is missing',
    lead: `No route leads to the pods of ${named(nodes)}.`,
    rest: '“NetworkUnavailable” keeps new pods away.',
  }),
  'routes-made': ({ nodes }) => ({
    title: 'A route is made',
    lead: `The cloud now routes to the pods of ${named(nodes)}.`,
    rest: 'Pods on other nodes can reach them.',
  }),
};
