import type { Pod, Service } from '../../../model/api/generated/types.ts';
import {
  type Direction,
  passes,
  policiesOf,
  type Ruling,
  rulesOf,
  rulingOn,
} from '../../../model/network/network-policies.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { ObjectStore } from '../../../model/objects/object-store.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { selectsLabels } from '../../../model/objects/relations.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import { DNS, INTERNET, type Outsider, type Passage, type Reach } from '../../../model/pictures/reach.ts';
import { WORLD_ADDRESS } from '../../os/network/outside-names.ts';
import { isInBlock } from '../../packets/policies.ts';

interface Receiver {
  readonly pod: Pod | undefined;
  readonly address: string | undefined;
  readonly ports: readonly { readonly port: number; readonly protocol: string }[];
}

/** Asks the same function that decides on real packets. */
export function reach(cluster: ObjectStore, { from, to, outsiders = [] }: QuestionOf<'reach'>): Reach {
  const store = withListsKept(cluster);
  const receivers = to.flatMap((key) =>
    [[key, receiverOf(store, key)] as const].filter(([, one]) => one !== undefined),
  );
  const rowOf = (passageTo: (receiver: Receiver) => Passage): Reach[string] =>
    Object.fromEntries(receivers.map(([key, receiver]) => [key, passageTo(receiver as Receiver)]));
  const rowOfPod = (sender: Pod): Reach[string] =>
    rowOf((one) => (one.pod ? passageOf : toInternet)(store, sender, one));
  return Object.fromEntries([
    ...from.flatMap((key) => [podAt(store, key)].flatMap((pod) => (pod ? [[key, rowOfPod(pod)]] : []))),
    ...outsiders.map((outsider) => [outsider.key, rowOf((one) => fromOutside(store, outsider, one))]),
  ]);
}

/** It stands for every port that no rule names. */
const UNNAMED_PORT = { port: 9, protocol: 'tcp' };

/** The internet listens on every port, so the sender's rules say which ones are worth trying. */
function toInternet(store: ObjectStore, sender: Pod, internet: Receiver): Passage {
  const on = (ports: Receiver['ports']): Passage => passageOf(store, sender, { ...internet, ports });
  if (on([UNNAMED_PORT]).open.length > 0) return on(internet.ports);
  return on(numbered([...internet.ports, ...portsInRules(store, 'Egress', sender), UNNAMED_PORT]));
}

/** No namespace or node can have this name. */
const ELSEWHERE = '?';

function fromOutside(store: ObjectStore, { pod, address = WORLD_ADDRESS }: Outsider, receiver: Receiver): Passage {
  const home = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: ELSEWHERE, labels: pod?.namespaceLabels } };
  const sender: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: '', namespace: ELSEWHERE, labels: pod?.labels },
    // No selector finds a bare address, and a pod's address is in the same range as the receiver's.
    spec: { containers: [], nodeName: ELSEWHERE, hostNetwork: pod === undefined },
    status: { podIP: pod ? receiver.address : address },
  };
  const get: ObjectStore['get'] = (kind, namespace, name) =>
    name === ELSEWHERE ? home : store.get(kind, namespace, name);
  return passageOf({ ...store, get }, sender, receiver);
}

/** A table of all pairs asks for the same lists hundreds of times. */
function withListsKept(store: ObjectStore): ObjectStore {
  const lists = new Map<string, ReturnType<ObjectStore['list']>>();
  return {
    get: (kind, namespace, name) => store.get(kind, namespace, name),
    list(kind, namespace) {
      const id = `${kind}/${namespace}`;
      if (!lists.has(id)) lists.set(id, store.list(kind, namespace));
      return lists.get(id) ?? [];
    },
  };
}

/** A workload stands for a pod that it would create. */
function podAt(store: ObjectStore, key: string): Pod | undefined {
  const { kind, namespace, name } = splitKey(key);
  const object = store.get(kind, namespace, name);
  const pod = object && podTemplateOf(object);
  return pod && ({ ...pod, metadata: { ...pod.metadata, namespace } } as Pod);
}

function receiverOf(store: ObjectStore, key: string): Receiver | undefined {
  if (key === INTERNET) return { pod: undefined, address: WORLD_ADDRESS, ports: [{ port: 443, protocol: 'tcp' }] };
  const isNameServer = ({ metadata }: Pod): boolean => metadata.labels?.['k8s-app'] === 'kube-dns';
  const pod = key === DNS ? (store.list('Pod', 'kube-system') as Pod[]).find(isNameServer) : podAt(store, key);
  return (
    pod && {
      pod,
      address: pod.status?.podIP,
      ports: key === DNS ? [{ port: 53, protocol: 'udp' }] : portsOf(store, pod),
    }
  );
}

function portsOf(store: ObjectStore, pod: Pod): Receiver['ports'] {
  const services = (store.list('Service', pod.metadata.namespace) as Service[]).filter((one) =>
    selectsLabels(one, pod.metadata.labels),
  );
  const named = [
    ...pod.spec.containers.flatMap(({ ports }) =>
      (ports ?? []).map(({ containerPort, protocol }) => ({ port: containerPort, protocol })),
    ),
    ...services.flatMap(({ spec }) =>
      (spec.ports ?? []).map(({ targetPort, protocol }) => ({ port: targetPort, protocol })),
    ),
  ];
  const ports = numbered(named.length > 0 ? named : portsInRules(store, 'Ingress', pod));
  return ports.length > 0 ? ports : [{ port: 80, protocol: 'tcp' }];
}

type NamedPorts = readonly { readonly port?: number | string; readonly protocol?: string }[];

const portsInRules = (store: ObjectStore, direction: Direction, pod: Pod): NamedPorts =>
  policiesOf(store, direction, pod).flatMap((policy) => rulesOf(policy, direction).flatMap(({ ports }) => ports));

function numbered(all: NamedPorts): Receiver['ports'] {
  const ports = all.flatMap(({ port, protocol }) =>
    typeof port === 'number' ? { port, protocol: (protocol ?? 'TCP').toLowerCase() } : [],
  );
  return [...new Map(ports.map((one) => [`${one.port}/${one.protocol}`, one])).values()];
}

const NO_POLICY: Ruling = { policies: [] };

function passageOf(store: ObjectStore, sender: Pod, { pod, address, ports }: Receiver): Passage {
  // A pod in its node's network has no address of its own, so no selector finds it, and its node's own pods let it in.
  const own = (one: Pod | undefined): Pod | undefined => (one?.spec.hostNetwork ? undefined : one);
  const isFromOwnNode = sender.spec.hostNetwork === true && sender.spec.nodeName === pod?.spec.nodeName;
  const tries = ports.map((port) => {
    const ask = (direction: Direction, of: Pod | undefined, other: Pod | undefined, at: string | undefined): Ruling =>
      of === undefined
        ? NO_POLICY
        : rulingOn(store, direction, of, {
            ...port,
            other: () => other,
            isIn: at === undefined ? () => false : isInBlock(at),
          });
    const egress = ask('Egress', own(sender), own(pod), address);
    const ingress = ask('Ingress', isFromOwnNode ? undefined : own(pod), own(sender), sender.status?.podIP ?? address);
    return { port: port.port, egress, ingress, isOpen: passes(egress) && passes(ingress) };
  });
  const { egress, ingress } = tries.find(({ isOpen }) => isOpen) ?? (tries[0] as (typeof tries)[number]);
  const portsThat = (areOpen: boolean): number[] => [
    ...new Set(tries.filter(({ isOpen }) => isOpen === areOpen).map(({ port }) => port)),
  ];
  return { egress, ingress, open: portsThat(true), closed: portsThat(false) };
}
