import type { CloudCall, CloudDeed, CloudMessageFacts } from '../cloud-facts.ts';
import type { Words } from '../language.ts';
import { The, the } from './speakers.ts';

type Wish = readonly [what: (call: CloudCall) => string, label: string];

const WISHES: Readonly<Record<CloudDeed, Wish>> = {
  GetInstance: [({ of }) => `look up the machine ${of}`, 'asks about a machine'],
  GetLoadBalancer: [({ of }) => `look up the load balancer of ${of}`, 'looks for the load balancer'],
  EnsureLoadBalancer: [({ of }) => `set up a load balancer for ${of}`, 'orders a load balancer'],
  UpdateLoadBalancer: [({ of }) => `change the nodes of the load balancer of ${of}`, 'a new list of nodes'],
  DeleteLoadBalancer: [({ of }) => `delete the load balancer of ${of}`, 'cancels the load balancer'],
  ListRoutes: [() => 'list its routes', 'asks for the routes'],
  CreateRoute: [({ of, machine }) => `route ${of} to ${machine}`, 'orders a route'],
  DeleteRoute: [({ of }) => `delete the route for ${of}`, 'cancels a route'],
  CreateDisk: [({ of }) => `create the disk ${of}`, 'orders a disk'],
  DeleteDisk: [({ of }) => `delete the disk ${of}`, 'cancels a disk'],
  AttachDisk: [({ of, machine }) => `attach the disk ${of} to ${machine}`, 'attach the disk'],
  ResizeDisk: [({ of }) => `enlarge the disk ${of}`, 'enlarge the disk'],
  DetachDisk: [({ of, machine }) => `detach the disk ${of} from ${machine}`, 'detach the disk'],
};

/** What the cloud was asked to do. */
const wish = (call: CloudCall): string => WISHES[call.action][0](call);

export const CLOUD_MESSAGES: Words<CloudMessageFacts> = {
  'cloud-asked': (call) => `${The(call.who)} asks the cloud to ${wish(call)}.`,
  'cloud-answered': (call) => {
    if (call.state) return `The cloud answers that the machine ${call.of} is ${call.state}.`;
    if (call.address) return `The cloud answers that the load balancer of ${call.of} is ready at ${call.address}.`;
    return `The cloud has done what ${the(call.who)} asked: ${wish(call)}.`;
  },
  'cloud-refused': (call) => `The cloud ${call.isMissing ? 'cannot' : 'refuses to'} ${wish(call)}: “${call.error}”.`,
  'health-asked': ({ node, port }) => `A load balancer asks port ${port} of ${node} whether it wants traffic.`,
  'health-told': ({ node, isHealthy }) =>
    `kube-proxy on ${node} tells the load balancer to send ${isHealthy ? '' : 'no '}traffic.`,
  'backend-changed': ({ service, node, isHealthy }) =>
    `${node} ${isHealthy ? 'passes' : 'fails'} its health check: the load balancer of ${service} sends it ${isHealthy ? '' : 'no '}new connections.`,
};

export const CLOUD_LABELS: Words<CloudMessageFacts> = {
  'cloud-asked': ({ action }) => WISHES[action][1],
  'cloud-answered': ({ address, state }) => (address ? `ready at ${address}` : state ? `it is ${state}` : 'done'),
  'cloud-refused': ({ isMissing }) => (isMissing ? 'it does not exist' : 'refused'),
  'health-asked': () => 'health check',
  'health-told': ({ isHealthy }) => (isHealthy ? 'send me traffic' : 'send me nothing'),
  'backend-changed': ({ node, isHealthy }) => `${node} is ${isHealthy ? 'in' : 'out'}`,
};
