import type { CloudCall, CloudDeed, CloudMessageFacts } from '../../../words/cloud-facts.ts';
import type { Words } from '../../../words/language.ts';
import { Der, der } from './speakers.ts';

const WISHES: Readonly<Record<CloudDeed, readonly [what: (call: CloudCall) => string, label: string]>> = {
  GetInstance: [({ of }) => `die Maschine ${of} nachschlagen`, 'sucht eine Maschine'],
  GetLoadBalancer: [({ of }) => `den Load Balancer von ${of} nachschlagen`, 'sucht den Load Balancer'],
  EnsureLoadBalancer: [({ of }) => `einen Load Balancer für ${of} einrichten`, 'bestellt Load Balancer'],
  UpdateLoadBalancer: [({ of }) => `die Nodes des Load Balancers von ${of} ändern`, 'neue Node-Liste'],
  DeleteLoadBalancer: [({ of }) => `den Load Balancer von ${of} löschen`, 'kündigt Load Balancer'],
  ListRoutes: [() => 'ihre Routen auflisten', 'fragt nach Routen'],
  CreateRoute: [({ of, machine }) => `${of} zu ${machine} routen`, 'bestellt eine Route'],
  DeleteRoute: [({ of }) => `die Route für ${of} löschen`, 'kündigt eine Route'],
  CreateDisk: [({ of }) => `die Disk ${of} anlegen`, 'bestellt eine Disk'],
  DeleteDisk: [({ of }) => `die Disk ${of} löschen`, 'kündigt eine Disk'],
  AttachDisk: [({ of, machine }) => `die Disk ${of} an ${machine} anschließen`, 'Disk anschließen'],
  ResizeDisk: [({ of }) => `die Disk ${of} vergrößern`, 'Disk vergrößern'],
  DetachDisk: [({ of, machine }) => `die Disk ${of} von ${machine} trennen`, 'Disk trennen'],
};

const wish = (call: CloudCall): string => WISHES[call.action][0](call);

const STATES: Readonly<Record<string, string>> = { running: 'läuft', stopped: 'ist aus', gone: 'ist weg' };

export const CLOUD_MESSAGES: Words<CloudMessageFacts> = {
  'cloud-asked': (call) => `${Der(call.who)} lässt die Cloud ${wish(call)}.`,
  'cloud-answered': (call) => {
    if (call.state) return `Die Cloud antwortet: Die Maschine ${call.of} ${STATES[call.state]}.`;
    if (call.address)
      return `Die Cloud antwortet: Der Load Balancer von ${call.of} steht unter ${call.address} bereit.`;
    return `Die Cloud hat getan, was ${der(call.who)} wollte: ${wish(call)}.`;
  },
  'cloud-refused': (call) =>
    `Die Cloud soll ${wish(call)}, ${call.isMissing ? 'kann es aber nicht' : 'lehnt aber ab'}: „${call.error}“.`,
  'health-asked': ({ node, port }) => `Ein Load Balancer fragt an Port ${port}, ob ${node} Traffic will.`,
  'health-told': ({ node, isHealthy }) =>
    `kube-proxy auf ${node} will vom Load Balancer ${isHealthy ? '' : 'keinen '}Traffic.`,
  'backend-changed': ({ service, node, isHealthy }) =>
    `${node} besteht den Health-Check${isHealthy ? '' : ' nicht'}: Der Load Balancer von ${service} schickt ihm ${isHealthy ? 'neue' : 'keine neuen'} Verbindungen.`,
};

export const CLOUD_LABELS: Words<CloudMessageFacts> = {
  'cloud-asked': ({ action }) => WISHES[action][1],
  'cloud-answered': ({ address, state }) =>
    address ? `bereit: ${address}` : state ? `sie ${STATES[state]}` : 'erledigt',
  'cloud-refused': ({ isMissing }) => (isMissing ? 'gibt es nicht' : 'abgelehnt'),
  'health-asked': () => 'Health-Check',
  'health-told': ({ isHealthy }) => (isHealthy ? 'schick mir Traffic' : 'schick mir nichts'),
  'backend-changed': ({ node, isHealthy }) => `${node} ist ${isHealthy ? 'dabei' : 'raus'}`,
};
