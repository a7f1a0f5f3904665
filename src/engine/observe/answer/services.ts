/** Where Services lead: their endpoints against the pods, and the nodes' rules against the endpoints. */
import type { EndpointSlice, Pod, Service } from '../../../model/api/generated/types.ts';
import { groupBy } from '../../../model/lists.ts';
import { isSystemKey, keyIn, keyOf } from '../../../model/objects/keys.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import { nameOf } from '../diagnosis/cause.ts';
import { type Endpoint, readyIn } from '../diagnosis/examination.ts';
import type { Write } from '../happenings/happening.ts';
import type { Look } from './look.ts';
import { clauseOf, isLive, type Phase } from './phase.ts';

const DNS = keyOf('Service', 'kube-system', 'kube-dns');
/** The rules follow a change of the endpoints well within this time. */
const FOLLOWED_MS = 10_000;

const serviceOf = ({ metadata }: EndpointSlice): string =>
  keyOf('Service', metadata.namespace, metadata.labels?.['kubernetes.io/service-name'] ?? '');

/** Several slices may list one pod. */
export function endpointsOf(look: Look, service: string): Endpoint[] {
  const all = readyIn(look.list<EndpointSlice>('EndpointSlice').filter((slice) => serviceOf(slice) === service));
  return [...groupBy(all, ({ targetRef }) => targetRef?.uid ?? {}).values()].map(([first]) => first);
}

/** Whether any Service leads to it. */
export const isEndpoint = (look: Look, { metadata }: Pod): boolean =>
  readyIn(look.list<EndpointSlice>('EndpointSlice')).some(({ targetRef }) => targetRef?.uid === metadata.uid);

const writesOf = (phase: Phase, service: string): Write<EndpointSlice>[] =>
  phase.writesOf<EndpointSlice>('EndpointSlice').filter(({ object }) => serviceOf(object) === service);

const podOf = (look: Look, { targetRef }: Endpoint): Pod | undefined => {
  const pod = look.objects.get(keyOf('Pod', targetRef?.namespace, targetRef?.name ?? ''));
  return pod?.metadata.uid === targetRef?.uid ? (pod as Pod | undefined) : undefined;
};

const ownServicesIn = (look: Look): Service[] =>
  look.list<Service>('Service').filter((one) => !isSystemKey(keyIn(one)));

export function clausesOfServices(phase: Phase): Clause[] {
  const clauses = ownServicesIn(phase.to).flatMap((service) => [
    ...endpointsChangeOf(phase, service),
    ...addressOf(phase, service),
    ...selectorLossOf(phase, service),
  ]);
  return withNewServicesJoined(phase, clauses);
}

/** An app brings many Services, and a clause for each that works would leave no room for one that does not. */
function withNewServicesJoined({ from }: Phase, clauses: Clause[]): Clause[] {
  const working = clauses.filter(
    ({ fact, objects: [key = ''] }) => fact.say === 'endpoints-changed' && fact.to > 0 && !from.objects.has(key),
  );
  const [first] = working;
  if (first === undefined || working.length === 1) return clauses;
  const joined: Clause = {
    fact: { say: 'services-ready', count: working.length },
    weight: first.weight,
    at: Math.max(...working.map(({ at }) => at)),
    objects: working.flatMap(({ objects }) => objects),
    messages: working.flatMap(({ messages }) => messages),
  };
  return [joined, ...clauses.filter((one) => !working.includes(one))];
}

function selectorLossOf(phase: Phase, service: Service): Clause[] {
  const key = keyIn(service);
  const write = phase
    .writesOf<Service>('Service')
    .find((one) => one.key === key && one.before?.spec?.selector && one.after && !one.after.spec?.selector);
  if (write === undefined || service.spec?.type === 'ExternalName') return [];
  return [clauseOf({ say: 'endpoints-unmanaged', service: nameOf(key) }, 'decisive', [write], [key])];
}

/** That endpoints come and go with their pods goes without saying, unless none is left. */
function endpointsChangeOf(phase: Phase, service: Service): Clause[] {
  const { from, to } = phase;
  const key = keyIn(service);
  const was = endpointsOf(from, key);
  const is = endpointsOf(to, key);
  const last = writesOf(phase, key).at(-1);
  const uidsOf = (endpoints: readonly Endpoint[]) => endpoints.map(({ targetRef }) => targetRef?.uid);
  const livesAt = (look: Look) => (endpoint: Endpoint) => {
    const pod = podOf(look, endpoint);
    return pod !== undefined && isLive(pod) && look.runs(pod);
  };
  const left = was.filter((one) => !uidsOf(is).includes(one.targetRef?.uid)).filter(livesAt(to)).length;
  const isNew = !from.objects.has(key);
  const newcomers = isNew ? [] : is.filter((one) => !uidsOf(was).includes(one.targetRef?.uid));
  const joined = newcomers.filter(livesAt(from)).length;
  if (last === undefined || (was.length === is.length && left + joined === 0 && !isNew)) return [];
  const isBySelection = phase.writes.some(
    ({ isByUser, after, key: written }) =>
      isByUser && after && (written === key || (after.kind === 'Pod' && !after.metadata.deletionTimestamp)),
  );
  if (!isBySelection && !phase.isLast) return [];
  const isStray = ({ targetRef }: Endpoint): boolean =>
    phase.writes.some(({ isByUser, before, object }) => isByUser && !before && object.metadata.uid === targetRef?.uid);
  const weight =
    was.length > 0 && newcomers.some(isStray)
      ? 'decisive'
      : isBySelection
        ? 'reason'
        : is.length === 0
          ? 'notable'
          : 'minor';
  const fact = {
    say: 'endpoints-changed',
    service: nameOf(key),
    from: was.length,
    to: is.length,
    left,
    joined,
  } as const;
  return [clauseOf(fact, weight, [last], [key])];
}

function addressOf(phase: Phase, service: Service): Clause[] {
  const key = keyIn(service);
  const old = phase.from.objects.get(key) as Service | undefined;
  const write = phase.writes.findLast((one) => one.key === key);
  const first = phase.recording.start.objects.get(key) as Service | undefined;
  if (write && first && old?.metadata.uid !== service.metadata.uid && first.spec?.clusterIP !== service.spec?.clusterIP)
    return [clauseOf({ say: 'address-changed', service: nameOf(key) }, 'decisive', [write], [key])];
  if (write === undefined || service.spec?.type !== 'LoadBalancer' || old?.spec?.type === 'LoadBalancer') return [];
  const [{ ip, hostname } = {}] = service.status?.loadBalancer?.ingress ?? [];
  return [
    clauseOf({ say: 'address-given', service: nameOf(key), address: ip ?? hostname }, 'decisive', [write], [key]),
  ];
}

/** What is out of date at the end of a phase. */
export function staleRoutesOf(phase: Phase): Clause[] {
  const { to } = phase;
  const clauses = ownServicesIn(to).flatMap((one) => [...staleEndpointsOf(phase, one), ...staleRulesOf(phase, one)]);
  const nodes = [...to.rules.keys()].filter((node) => !to.processes.has(`kube-proxy@${node}`));
  if (nodes[0] !== undefined)
    clauses.push(clauseOf({ say: 'rules-kept', count: nodes.length, node: nodes[0] }, 'decisive', [phase.step]));
  const { start } = phase.recording;
  const hasServer = [start, to].some((look) => look.list<Pod>('Pod').some((pod) => isNameServer(pod) && to.runs(pod)));
  const isDeleted = start.objects.has(DNS) && !to.objects.has(DNS) && nodes.length === 0;
  const hasNoDns = isDeleted || (endpointsOf(to, DNS).length === 0 && !hasServer);
  if (hasNoDns)
    clauses.push(clauseOf({ say: 'names-fail' }, 'decisive', [writesOf(phase, DNS).at(-1) ?? phase.step], [DNS]));
  return clauses;
}

const isNameServer = ({ metadata }: Pod): boolean =>
  metadata.namespace === 'kube-system' && metadata.labels?.['k8s-app'] === 'kube-dns';

function staleEndpointsOf(phase: Phase, service: Service): Clause[] {
  const { to } = phase;
  const key = keyIn(service);
  const gone = endpointsOf(to, key).filter((one) => one.targetRef?.kind === 'Pod' && podOf(to, one) === undefined);
  if (gone.length === 0 || !to.lacking('controllers')) return [];
  const removal = phase.writesOf('Pod').findLast(({ after }) => !after) ?? phase.from;
  return [clauseOf({ say: 'endpoints-stale', service: nameOf(key), count: gone.length }, 'reason', [removal], [key])];
}

function staleRulesOf(phase: Phase, service: Service): Clause[] {
  const { to } = phase;
  const { metadata, spec } = service;
  const key = keyIn(service);
  const since = writesOf(phase, key).at(-1) ?? phase.step;
  const hasRules = spec?.clusterIP !== undefined && spec.clusterIP !== 'None';
  // With these, a node's rules rightly lead to only some of the endpoints.
  const isPartial = spec?.internalTrafficPolicy === 'Local' || spec?.trafficDistribution !== undefined;
  if (!hasRules || isPartial || to.at - since.at < FOLLOWED_MS) return [];
  const ready = endpointsOf(to, key).flatMap(({ addresses }) => addresses);
  const alive = to.list<Pod>('Pod').flatMap((pod) => (to.runs(pod) ? (pod.status?.podIP ?? []) : []));
  const stale = [...to.rules].flatMap(([node, rules]) => {
    const led = rules[`${metadata.namespace}/${metadata.name}`] ?? [];
    const leadsToGone = led.some((address) => !ready.includes(address) && !alive.includes(address));
    const isDown = !to.processes.has(`kube-proxy@${node}`);
    return leadsToGone || ready.some((address) => !led.includes(address)) ? { node, leadsToGone, isDown } : [];
  });
  const [first] = stale;
  if (first === undefined) return [];
  const isDown = stale.every((one) => one.isDown);
  const leadsToGone = stale.every((one) => one.leadsToGone);
  const about = { service: nameOf(key), count: stale.length, node: first.node, leadsToGone };
  const fact = { say: 'rules-stale', ...about, ...(isDown && { without: 'kube-proxy' as const }) } as const;
  const isNode = to.objects.has(keyOf('Node', '', first.node));
  return [clauseOf(fact, isDown && isNode ? 'decisive' : 'context', [since], [key])];
}
