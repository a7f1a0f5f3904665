import type { ResourceQuota } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { addQuantities, compareQuantities, subtractQuantities } from '../../../../model/api/quantity.ts';
import { objectKey } from '../../../api/client/informer.ts';
import type { Delta } from '../../../api/client/state.ts';
import { isServedBy, kinds } from '../../../api/kinds/index.ts';
import type { Usage } from '../../../api/kinds/kind.ts';
import { isQuotaResource, quotaConcerns, quotaUsage } from '../../../api/kinds/quota.ts';
import { qualifiedResource } from '../../../api/resources.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, type ControllerContext, DONE } from '../controller.ts';
import { customResourcesIn, isCustomInformer } from '../custom-informers.ts';
import { COLLECTED, type InformerName } from '../informers.ts';

interface Tally {
  readonly namespace: string;
  /** Undefined until the namespace has been counted. */
  readonly used?: Usage;
}

interface ResourceQuotaState {
  /** By quota; kept up to date with every object of its namespace, so that only a new quota has to count. */
  readonly tallies: Table<Tally>;
}

const newTallies = defineTable<Tally>('resource-quota/tallies', { namespace: (tally) => tally.namespace });
/** `--resource-quota-sync-period`. */
const RESYNC_MS = 300_000;

const COUNTED = COLLECTED.filter((name) => kinds[name].namespaced);

/**
 * Writes into a quota's status what its namespace uses: when the quota is new or changed, when objects go (admission has
 * charged those that came), and every 5 minutes. Keys are quotas.
 * Source: pkg/controller/resourcequota/resource_quota_controller.go
 */
export const resourceQuotaController: Controller<ResourceQuotaState> = {
  name: 'resourcequota-controller',
  watches: [...COUNTED, 'customresourcedefinitions'],
  workers: 5,
  create: () => ({ tallies: newTallies() }),
  start: (_state, context) => context.setTimer('resync', RESYNC_MS, { periodic: true }),
  timer(state, _name, context) {
    context.setTimer('resync', RESYNC_MS, { periodic: true });
    for (const key of state.tallies.keys()) context.enqueue(key);
  },
  observe(state, delta, context) {
    if (delta.informer === 'resourcequotas') observeQuota(state, delta, context);
    if (delta.informer === 'customresourcedefinitions') recount(state, context);
    if (state.tallies.size > 0) keepTally(state, delta, context);
  },
  sync(state, key, context) {
    const quota = context.store<ResourceQuota>('resourcequotas').get(key);
    const tally = state.tallies.get(key);
    if (quota === undefined || tally === undefined) return DONE;
    const used = tally.used ?? count(quota, context);
    if (tally.used === undefined) state.tallies.set(key, { ...tally, used });
    const hard = quota.spec.hard ?? {};
    if (sameUsage(quota.status?.hard, hard) && sameUsage(quota.status?.used, used)) return DONE;
    const path = `/api/v1/namespaces/${tally.namespace}/resourcequotas/${quota.metadata.name}/status`;
    return { calls: [{ method: 'PUT', path, body: { ...quota, status: { hard, used } } }] };
  },
  view: (state) => ({ quotas: state.tallies.size }),
};

function observeQuota(state: ResourceQuotaState, delta: Delta, context: ControllerContext): void {
  const quota = delta.object as ResourceQuota;
  const key = objectKey(quota);
  if (delta.type === 'delete') {
    state.tallies.delete(key);
    return;
  }
  const old = delta.old as ResourceQuota | undefined;
  if (old !== undefined && (old.spec === quota.spec || JSON.stringify(old.spec) === JSON.stringify(quota.spec))) return;
  state.tallies.set(key, { namespace: quota.metadata.namespace as string });
  context.enqueue(key);
}

/** A quota may have waited for the kind that it counts. */
function recount({ tallies }: ResourceQuotaState, context: ControllerContext): void {
  for (const [key, { namespace }] of [...tallies.entries()]) {
    tallies.set(key, { namespace });
    context.enqueue(key);
  }
}

const usageOf = (informer: string, object: KubernetesObject): Usage =>
  isCustomInformer(informer) ? { [`count/${informer}`]: '1' } : quotaUsage(object);

const NOTHING: Usage = {};

/** Adds what came and takes off what went. */
function keepTally(state: ResourceQuotaState, delta: Delta, context: ControllerContext): void {
  const { object, old, type } = delta;
  const keys = state.tallies.keysBy('namespace', object.metadata.namespace ?? '');
  if (keys.size === 0) return;
  const had = old === undefined ? NOTHING : usageOf(delta.informer, old);
  const has = type === 'delete' ? NOTHING : usageOf(delta.informer, object);
  const isSame = sameUsage(had, has);
  for (const key of [...keys]) {
    const quota = context.store<ResourceQuota>('resourcequotas').get(key);
    const tally = state.tallies.get(key);
    if (quota === undefined || tally?.used === undefined) continue;
    // A change may take a pod from the scope of one quota into that of another.
    const before = old !== undefined && quotaConcerns(quota, old) ? had : NOTHING;
    const after = quotaConcerns(quota, object) ? has : NOTHING;
    if (isSame && (before === NOTHING) === (after === NOTHING)) continue;
    const used: Record<string, string> = { ...tally.used };
    let isLess = false;
    for (const name in used) {
      const change = compareQuantities(after[name] ?? '0', before[name] ?? '0');
      if (change === 0) continue;
      used[name] = subtractQuantities(addQuantities(used[name], after[name]), before[name]);
      isLess ||= change < 0;
    }
    state.tallies.set(key, { ...tally, used });
    if (isLess) context.enqueue(key);
  }
}

/** Counts a namespace: once for a quota, and when what it asks for changes. */
function count(quota: ResourceQuota, context: ControllerContext): Usage {
  const used: Record<string, string> = {};
  const custom = customResourcesIn(context).map(qualifiedResource) as InformerName[];
  for (const name in quota.spec.hard)
    if (isQuotaResource(name) || custom.some((one) => name === `count/${one}`)) used[name] = '0';
  const builtIn = COUNTED.filter((name) => isServedBy(context.version, kinds[name]));
  for (const informer of [...builtIn, ...custom]) {
    for (const object of context.store<KubernetesObject>(informer).by('namespace', quota.metadata.namespace ?? '')) {
      if (!quotaConcerns(quota, object)) continue;
      const usage = usageOf(informer, object);
      for (const name in used) if (usage[name] !== undefined) used[name] = addQuantities(used[name], usage[name]);
    }
  }
  return used;
}

function sameUsage(a: Usage | undefined, b: Usage): boolean {
  if (a === undefined || Object.keys(a).length !== Object.keys(b).length) return false;
  for (const name in b) if (a[name] === undefined || compareQuantities(a[name], b[name]) !== 0) return false;
  return true;
}
