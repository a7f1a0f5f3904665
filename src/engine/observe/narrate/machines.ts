import type { Fact, WrittenRules } from '../../../words/facts.ts';
import { type BodyOf, componentOf, hostOf, type Message } from '../../kernel/types.ts';
import type { RuleChange } from '../../os/network/packet-filter.ts';
import { cloudObjects } from '../message-types/cloud.ts';
import { meaningOf } from '../message-types/index.ts';
import { isClosed } from '../message-types/processes.ts';
import type { Observation, Past } from './observation.ts';
import { BALANCER, placed, speakerAt } from './speakers.ts';

/** Calls on a node, the life of processes and connections, and the cloud. The sender has done it, unless it says otherwise. */
export function onMachine(message: Message, past: Past): Partial<Observation>[] {
  const { body, from, to } = message;
  switch (body.type) {
    case 'runPodSandbox': {
      const { name, namespace } = body.config;
      return [{ caption: { say: 'sandbox-wanted', who: from, pod: name }, key: `Pod/${namespace}/${name}` }];
    }
    case 'cniResult':
      return body.ip === undefined ? [] : [{ what: 'address-given', detail: body.ip }];
    case 'pullImage':
      return [
        { what: 'image-asked', detail: body.image, caption: { say: 'image-pulled', who: to, image: body.image } },
      ];
    case 'createContainer':
      return [
        { caption: { say: 'container-wanted', who: from, container: body.config.name, image: body.config.image } },
      ];
    case 'startContainer':
      return [{ what: 'container-started', detail: body.containerId }];
    case 'writeVolume':
      return [{ what: 'volume-written', detail: body.hostPath }];
    case 'stopContainer':
      return [{ caption: { say: 'container-stopped', who: from, seconds: body.timeoutSeconds } }];
    case 'iptablesRestore':
      return [{ what: 'rules-written', caption: { say: 'rules-written', node: hostOf(to), rules: ruled(body.rules) } }];
    case 'machineNews':
      return body.fact ? [{ what: 'machine-news', by: body.about ?? from, fact: body.fact }] : [];
    case 'start':
      return /^(cni|dockerd)@/.test(to) ? [] : [{ what: 'process-started' }];
    case 'processExited': {
      const shown = { component: componentOf(from), objects: [] };
      return [{ what: 'process-ended', by: body.address, caption: ended(message, body, past), shown }];
    }
    case 'connectionRefused':
    case 'connectionLost':
      return [{ what: 'cut-off', by: to, detail: body.peer, ...cutOff(message, body) }];
    case 'cloudRequest':
    case 'cloudResponse':
    case 'backendChanged': {
      const isOfAutoscaler = [from, to].some((address) => componentOf(address) === 'cluster-autoscaler');
      const component = isOfAutoscaler ? 'cluster-autoscaler' : 'cloud-controller-manager';
      const shown = { component, objects: cloudObjects(body) };
      return [{ what: 'cloud', key: shown.objects.at(-1), caption: meaningOf(message), shown }];
    }
    default:
      return [];
  }
}

function cutOff(
  message: Message,
  { type, peer }: BodyOf<'connectionRefused' | 'connectionLost'>,
): Partial<Observation> {
  const { to } = message;
  if (isClosed(message))
    return { caption: { say: 'client-turned-away', whom: placed(to) }, shown: { component: BALANCER, objects: [] } };
  const whom = componentOf(to) === BALANCER ? placed(peer) : speakerAt(peer);
  return {
    caption: { say: type === 'connectionRefused' ? 'peer-unreachable' : 'peer-lost', who: speakerAt(to), whom },
  };
}

/** Why a process may end itself. */
const ENDS_ITSELF: Readonly<Record<string, 'lease-lost' | 'no-member'>> = {
  scheduler: 'lease-lost',
  'controller-manager': 'lease-lost',
  'cloud-controller-manager': 'lease-lost',
  etcd: 'no-member',
};

/** A process of the cluster itself has ended. */
function ended(message: Message, { address, exitCode }: BodyOf<'processExited'>, past: Past): Fact {
  // What a fault keeps down ends with the same code, but in the hands of whoever starts it.
  const cause = past.message(message.cause);
  const isVoluntary = exitCode === 1 && cause?.to === address && cause.body.type !== 'start';
  const why = isVoluntary ? ENDS_ITSELF[componentOf(address)] : undefined;
  return { say: 'process-ended', who: placed(address), exitCode, ...(why && { why }) };
}

/** What new rules mean for who connects to a virtual address. */
function ruled({ set, remove }: RuleChange): WrittenRules {
  const [changed] = set;
  if (set.length + remove.length !== 1) return { of: 'many' };
  if (changed === undefined) return { of: 'removed', service: nameOf(remove[0] as string) };
  const [key, { service, slices }] = changed;
  const endpoints = slices.flatMap((slice) => slice.endpoints ?? []);
  const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
  // Without a ready one, connections go to those that end and still serve.
  const pods = ready.length > 0 ? ready : endpoints.filter(({ conditions }) => conditions?.serving);
  return { of: 'service', service: nameOf(key), address: service.spec?.clusterIP, pods: pods.length };
}

const nameOf = (key: string): string => key.slice(key.indexOf('/') + 1);
