import type { EndpointSlice, Pod, Service } from '../../../model/api/generated/types.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import { servingContainer } from '../../../model/pictures/serving-container.ts';
import type { Shutdown } from '../../../model/pictures/workloads.ts';
import type { KubeletState } from '../../components/kubelet/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { hostOf } from '../../kernel/types.ts';
import { usable } from '../../os/network/fragments.ts';
import { servicePorts } from '../../os/network/service-ports.ts';
import type { Inspected } from './inspected.ts';
import { recentMessages, recentWrites, type Write } from './writes.ts';

const MOST_SHUTDOWNS = 12;
const KILLED = 137;
/** Requests are listed from so long before the deletion. */
const BEFORE_MS = 10_000;

export function shutdowns(
  cluster: Inspected,
  { namespace, prefix, labels, service }: QuestionOf<'shutdowns'>,
): Shutdown[] {
  const { kernel, inputs } = cluster;
  const ends = new Map<string | undefined, Write<Pod>>();
  for (const write of recentWrites<Pod>(kernel, `/registry/pods/${namespace}/${prefix}`)) {
    const { uid, deletionTimestamp, labels: own } = write.object.metadata;
    const wasRunning = write.before?.status?.phase === 'Running' && !write.before.metadata.deletionTimestamp;
    if (deletionTimestamp && wasRunning && Object.entries(labels).every(([name, value]) => own?.[name] === value))
      ends.set(uid, write);
  }
  if (ends.size === 0) return [];
  const slices = service ? recentWrites<EndpointSlice>(kernel, `/registry/endpointslices/${namespace}/${service}`) : [];
  const spec = (cluster.get('Service', namespace, service ?? '') as Service | undefined)?.spec;
  const rules = ruleWrites(kernel, `${namespace}/${service}`);
  const requests = [...(inputs.users?.over.values() ?? []), ...(inputs.users?.underWay.values() ?? [])];
  return [...ends.values()].slice(-MOST_SHUTDOWNS).map(({ at: deletedAt, object: pod }) => {
    const { name, uid = '', deletionGracePeriodSeconds = 0 } = pod.metadata;
    const key = keyOf('Pod', namespace, name);
    const ip = pod.status?.podIP;
    const record = kernel.state<KubeletState>(`kubelet@${pod.spec.nodeName}`)?.forDisplay?.get(`${namespace}/${name}`);
    const isOwn = record !== undefined && record.ip === ip && record.beganAt >= deletedAt - 1_000;
    const ended = isOwn ? record.containers : [];
    const wasKilled = ({ signal, exit }: Partial<(typeof ended)[number]>): boolean =>
      exit?.code === KILLED && signal !== undefined && exit.at >= signal.killAt - 1;
    // One that had to be killed has held up the whole pod.
    const container =
      pod.spec.containers.find((one) => ended.some((own) => own.name === one.name && wasKilled(own))) ??
      servingContainer(pod.spec.containers, spec);
    const { signal, exit } = ended.find((one) => one.name === container?.name) ?? {};
    const preStop = container?.lifecycle?.preStop;
    const endpoint = endpointOf(slices, rules, uid, ip, deletedAt);
    return {
      key,
      uid,
      ip,
      deletedAt,
      endpoint,
      graceMs: deletionGracePeriodSeconds * 1000,
      hasPreStop: preStop !== undefined,
      sleepSeconds: preStop ? preStop.sleep?.seconds : 0,
      signalledAt: signal?.at,
      exitedAt: exit?.at,
      wasKilled: wasKilled({ signal, exit }),
      requests: requests
        .filter(
          ({ endpoint: to, sentAt, outer }) =>
            to?.address.startsWith(`${ip}:`) && !outer && sentAt >= deletedAt - BEFORE_MS,
        )
        .filter(({ endpoint: to }) => !to?.pod || to.pod === key)
        .map(({ sentAt, endsAt, end, isLost }) => ({
          sentAt,
          endedAt: Math.min(kernel.now, endsAt ?? kernel.now),
          isLost: isLost || end === 'refused' || end === 'lost',
        }))
        .sort((one, other) => one.sentAt - other.sentAt),
    };
  });
}

interface RuleWrite {
  readonly at: number;
  readonly node: string;
  /** The addresses to which the rules lead from then on. */
  readonly targets: ReadonlySet<string>;
}

/** What each kube-proxy has written for a Service, newest first. */
function ruleWrites(kernel: Kernel, service: string): RuleWrite[] {
  const { now, processes } = kernel;
  const writes: RuleWrite[] = [];
  for (const { body, from, dueAt } of recentMessages(kernel)) {
    if (body.type !== 'iptablesRestore' || dueAt > now || !processes.has(from)) continue;
    const rules = body.rules.set.find(([key]) => key === service)?.[1];
    if (rules === undefined) continue;
    const targets = servicePorts(rules.service, rules.slices).flatMap(({ endpoints }) => usable(endpoints));
    writes.push({ at: dueAt, node: hostOf(from), targets: new Set(targets.map(({ ip }) => ip)) });
  }
  return writes;
}

function endpointOf(
  slices: readonly Write<EndpointSlice>[],
  rules: readonly RuleWrite[],
  uid: string,
  ip: string | undefined,
  deletedAt: number,
): Shutdown['endpoint'] {
  const entryIn = (slice: EndpointSlice | undefined) =>
    slice?.endpoints?.find(({ targetRef }) => targetRef?.uid === uid);
  const own = slices.filter(({ at, before }) => at >= deletedAt && entryIn(before));
  if (!own.some(({ before }) => entryIn(before)?.conditions?.ready !== false)) return undefined;
  const times = [...new Set(rules.map(({ node }) => node))].map(
    (name) =>
      rules.findLast(({ at, node, targets }) => node === name && at >= deletedAt && !targets.has(ip ?? ''))?.at ??
      Infinity,
  );
  const reroutedAt = Math.max(...times);
  return {
    unreadyAt: own.find(({ object }) => entryIn(object)?.conditions?.ready !== true)?.at,
    removedAt: own.find(({ object, isRemoval }) => isRemoval || !entryIn(object))?.at,
    reroutedAt: Number.isFinite(reroutedAt) ? reroutedAt : undefined,
  };
}
