/** What running pods notice of a change to the ConfigMaps, Secrets and NetworkPolicies that concern them. */
import type { ConfigMap, NetworkPolicy, Pod } from '../../../model/api/generated/types.ts';
import { containersOf } from '../../../model/api/pod-template.ts';
import { selects } from '../../../model/api/selectors.ts';
import { groupBy } from '../../../model/lists.ts';
import { referencesOf } from '../../../model/objects/references.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { Write } from '../happenings/happening.ts';
import { changedKeysOf, isUpdated, mountsOf, updatesFiles } from '../mounts.ts';
import { hasRunOn } from './look.ts';
import { namedOf } from './objects.ts';
import { type App, clauseOf, isLive, type Phase } from './phase.ts';

export function clausesOfConfiguration(phase: Phase, app: App): Clause[] {
  const pods = app.after.filter((pod) => isLive(pod) && hasRunOn(pod, phase.from, phase.to));
  const writes = phase.writes.filter(
    ({ isByUser, object }) => isByUser && object.metadata.namespace === app.object.metadata.namespace,
  );
  const last = writes.filter(({ key }, i) => writes.findLastIndex((one) => one.key === key) === i);
  return last.flatMap((write) => {
    const { kind } = write.object;
    if (kind === 'NetworkPolicy')
      return [...isolationOf(phase, app, write as Write<NetworkPolicy>), ...releaseOf(phase, app, write)];
    if (!write.after) return deletionOf(phase, app, pods, write);
    return kind === 'ConfigMap' || kind === 'Secret' ? changeOf(phase, app, pods, write as Write<ConfigMap>) : [];
  });
}

/** A pod needs these only in order to start. */
function deletionOf(phase: Phase, app: App, pods: readonly Pod[], write: Write): Clause[] {
  const { kind, metadata } = write.object;
  if (!/^(ConfigMap|Secret|ServiceAccount|PriorityClass)$/.test(kind) || phase.to.objects.has(write.key)) return [];
  const { length: count } = pods.filter((pod) =>
    referencesOf(pod).some((one) => one.kind === kind && one.name === metadata.name && !one.isOptional),
  );
  const fact = { say: 'needed-at-start', count, apps: [app.name], ...namedOf(write.object) } as const;
  return count === 0 ? [] : [clauseOf(fact, 'decisive', [write], [app.key, write.key])];
}

function changeOf(phase: Phase, app: App, pods: readonly Pod[], write: Write<ConfigMap>): Clause[] {
  const { object, key } = write;
  const { name } = object.metadata;
  const isSecret = (object.kind as string) === 'Secret';
  const changed = changedKeysOf(phase.from.objects.get(key) as ConfigMap | undefined, object);
  if (changed.length === 0) return [];
  const hasInEnvironment = (pod: Pod): boolean =>
    containersOf(pod).some(
      ({ env = [], envFrom = [] }) =>
        envFrom.some(({ secretRef, configMapRef }) => (isSecret ? secretRef : configMapRef)?.name === name) ||
        env.some(({ valueFrom }) => {
          const source = isSecret ? valueFrom?.secretKeyRef : valueFrom?.configMapKeyRef;
          return source?.name === name && changed.includes(source.key);
        }),
    );
  const updates = pods.flatMap((pod) => {
    const mounts = mountsOf(pod, object, changed);
    const written = phase.noted('volume-written');
    return written.find(({ at, detail = '' }) => at >= write.at && updatesFiles(detail, pod, mounts)) ?? [];
  });
  const apps = [app.name];
  const keys = [app.key, key];
  const inEnvironment = pods.filter(hasInEnvironment).length;
  const bySubPath = pods.filter((pod) => !mountsOf(pod, object, changed).every(isUpdated)).length;
  const clauses: Clause[] = [];
  if (inEnvironment > 0)
    clauses.push(
      clauseOf({ say: 'environment-kept', count: inEnvironment, apps, ...namedOf(object) }, 'decisive', [write], keys),
    );
  if (bySubPath > 0)
    clauses.push(
      clauseOf({ say: 'files-kept', count: bySubPath, apps, ...namedOf(object) }, 'decisive', [write], keys),
    );
  if (updates.length > 0) {
    const afterMs = Math.max(...updates.map(({ at }) => at)) - write.at;
    clauses.push(clauseOf({ say: 'files-updated', count: updates.length, apps, afterMs }, 'decisive', updates, keys));
  }
  return clauses;
}

const directionOf = (types: readonly string[]): 'in' | 'out' | 'both' =>
  types.length > 1 ? 'both' : types[0] === 'Ingress' ? 'in' : 'out';

export const TYPES_OF = { in: ['Ingress'], out: ['Egress'], both: ['Ingress', 'Egress'] } as const;

export const isolates = ({ metadata, spec }: NetworkPolicy, pod: Pod, type: string): boolean =>
  metadata.namespace === pod.metadata.namespace &&
  selects(spec?.podSelector, pod.metadata.labels) &&
  (spec?.policyTypes ?? []).some((one) => one === type);

/** A pod that a policy lets go is open only if no other policy selects it. */
function releaseOf({ from, to }: Phase, app: App, write: Write): Clause[] {
  const [old, now] = [from, to].map((look) => look.objects.get(write.key) as NetworkPolicy | undefined);
  const policies = to.list<NetworkPolicy>('NetworkPolicy');
  const fates = app.after.filter(isLive).flatMap((pod) => {
    const lost = ['Ingress', 'Egress'].filter(
      (type) => old && isolates(old, pod, type) && !(now && isolates(now, pod, type)),
    );
    const open = lost.filter((type) => !policies.some((policy) => isolates(policy, pod, type)));
    return lost.length === 0 ? [] : { opened: open.length > 0 ? directionOf(open) : undefined };
  });
  return [...groupBy(fates, ({ opened }) => opened)].map(([opened, { length: count }]) =>
    clauseOf(
      { say: 'isolation-left', count, apps: [app.name], opened },
      opened ? 'decisive' : 'reason',
      [write],
      [app.key, write.key],
    ),
  );
}

/** Only the first policy that selects a pod isolates it. Further ones can only allow more. */
function isolationOf(phase: Phase, app: App, write: Write<NetworkPolicy>): Clause[] {
  const { after: policy, key } = write;
  const pods = app.after.filter((pod) => isLive(pod) && selects(policy?.spec?.podSelector, pod.metadata.labels));
  if (policy?.spec === undefined || pods.length === 0) return [];
  const { ingress = [], egress = [], policyTypes = [] } = policy.spec;
  const others = phase.to.list<NetworkPolicy>('NetworkPolicy').filter(({ metadata, spec }) => {
    const isOther = metadata.namespace === policy.metadata.namespace && metadata.name !== policy.metadata.name;
    return isOther && pods.some((pod) => selects(spec?.podSelector, pod.metadata.labels));
  });
  const directions = policyTypes.filter((type) => !others.some(({ spec }) => spec?.policyTypes?.includes(type)));
  const hasNoRules = (type: string): boolean => (type === 'Ingress' ? ingress : egress).length === 0;
  const about = { count: pods.length, apps: [app.name], policy: policy.metadata.name };
  if (directions.length === 0) {
    const fact = { say: 'policy-adds', ...about, allowsNothing: policyTypes.every(hasNoRules) } as const;
    return write.before === undefined ? [clauseOf(fact, 'reason', [write], [app.key, key])] : [];
  }
  const direction = directionOf(directions);
  const allowsNothing = directions.every(hasNoRules);
  return [clauseOf({ say: 'pods-isolated', ...about, direction, allowsNothing }, 'reason', [write], [app.key, key])];
}
