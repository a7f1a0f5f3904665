/** Who may be talking, and what the engine says of each pair. */

import type { NetworkPolicy, Pod } from '../../../../model/api/generated/types.ts';
import { fieldsAt, nestedFieldsOf, stringsIn } from '../../../../model/api/unvalidated.ts';
import { passes, policiesOf } from '../../../../model/network/network-policies.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { storeOf } from '../../../../model/objects/object-store.ts';
import { podTemplateOf } from '../../../../model/objects/references.ts';
import { selectsLabels } from '../../../../model/objects/relations.ts';
import { DNS, type Passage, type Reach } from '../../../../model/pictures/reach.ts';
import { listed as withCommas } from '../../../../words/lists.ts';
import type { App } from '../../../kit/apps.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf, fittest, subjectOf } from '../../../kit/sheet/subjects.ts';
import { TEXT } from './text.ts';

/** An app, with the pod that stands for all of its pods. */
export interface Party {
  readonly app: App;
  readonly pod: Pod;
  readonly key: string;
  readonly name: string;
  readonly namespace: string;
  /** Whether an app in another namespace has the same name. */
  readonly hasTwin?: boolean;
}

/** A sender or a receiver that is no app has only a key and a name. */
export type End = Pick<Party, 'key' | 'name'> & Partial<Party>;

function partyOf(app: App | undefined): Party | undefined {
  const pod = fittest(app?.sample ?? [], ({ metadata, status }) =>
    status?.podIP && !metadata.deletionTimestamp ? 2 : 1,
  );
  if (app === undefined || pod === undefined) return undefined;
  const { name, namespace = '' } = app.object.metadata;
  return { app, pod, key: keyIn(pod), name, namespace };
}

export function partiesOf({ apps }: Sheet): Party[] {
  const all = apps.all.flatMap((app) => (app.isSystem ? [] : (partyOf(app) ?? [])));
  const homes = new Map(all.map(({ name, namespace }) => [name, namespace]));
  const twins = new Set(all.filter(({ name, namespace }) => homes.get(name) !== namespace).map(({ name }) => name));
  return all.map((one) => ({ ...one, hasTwin: twins.has(one.name) }));
}

/** The Jobs and CronJobs that have no pod at the moment. The policies will apply to their next one. */
export const idleJobsOf = ({ apps }: Sheet): End[] =>
  apps.all.flatMap((app) => {
    const { name, namespace } = app.object.metadata;
    const isIdle = app.object.kind.endsWith('Job') && app.pods.length === 0 && !app.isSystem;
    return isIdle ? { app, key: app.key, name, namespace } : [];
  });

/** The Jobs that no policy can tell apart, and that make the same calls. */
export function alikeAmong({ state }: Sheet, jobs: readonly End[], callsOf: (job: End) => unknown): End[][] {
  const specs = (storeOf(state).list('NetworkPolicy') as NetworkPolicy[]).map(({ spec }) => spec);
  const matchedKeys = nestedFieldsOf(specs).flatMap((fields) => Object.keys(fieldsAt(fields, 'matchLabels')));
  const named = new Set([...matchedKeys, ...stringsIn(specs)]);
  const groups = new Map<string, End[]>();
  for (const job of jobs) {
    const { metadata, spec } = job.pod ?? (job.app && podTemplateOf(job.app.object)) ?? {};
    // A value that no policy names is as good as any other.
    const labels = Object.entries(metadata?.labels ?? {})
      .filter(([key]) => named.has(key))
      .map(([key, value]) => `${key}=${named.has(value) ? value : '*'}`);
    const id = JSON.stringify([job.namespace, spec?.hostNetwork, labels.sort(), callsOf(job)]);
    groups.set(id, [...(groups.get(id) ?? []), job]);
  }
  return [...groups.values()];
}

export const wallOf = (
  { state }: Sheet,
  { pod }: Pick<Party, 'pod'>,
  direction: 'Ingress' | 'Egress',
): NetworkPolicy[] => policiesOf(storeOf(state), direction, pod);

/** A policy or a namespace leads to one of its apps. Of the others, the one with the most policies is the most telling. */
export function targetOf(sheet: Sheet, parties: readonly Party[]): Party | undefined {
  const suits = (party: Party): number => 1 + wallOf(sheet, party, 'Ingress').length;
  const from = (key: string): Party | undefined => {
    const object = sheet.state.object(key);
    if (object?.kind === 'Namespace')
      return fittest(
        parties.filter(({ namespace }) => namespace === object.metadata.name),
        suits,
      );
    if (object?.kind !== 'NetworkPolicy') return partyOf(appOf(sheet, key));
    return parties.find(
      ({ pod, namespace }) => namespace === object.metadata.namespace && selectsLabels(object, pod.metadata.labels),
    );
  };
  return subjectOf(sheet, { from, all: () => parties, suits, lack: TEXT.lack });
}

/** `in` and `out` say at whose wall it ends, and `dns` that only the receiver's address works. */
export type Verdict = 'open' | 'allowed' | 'partly' | 'in' | 'out' | 'dns';

export interface Pair {
  readonly verdict: Verdict;
  readonly passage: Passage;
  /** Which rule decides, in a sentence. */
  readonly why: string;
}

export function pairOf(reach: Reach | undefined, from: End, to: End): Pair | undefined {
  const passage = reach?.[from.key]?.[to.key];
  const names = reach?.[from.key]?.[DNS];
  if (passage === undefined) return undefined;
  const { egress, ingress, open, closed } = passage;
  const isAway = to.namespace && from.namespace && to.namespace !== from.namespace;
  const ends = [isAway || from.hasTwin ? `${from.name}.${from.namespace}` : from.name, to.name] as const;
  const pair = (verdict: Verdict, why: string): Pair => ({ verdict, passage, why });
  if (!passes(egress)) return pair('out', TEXT.why.out(...ends, listed(egress.policies)));
  if (!passes(ingress)) return pair('in', TEXT.why.in(...ends, listed(ingress.policies)));
  if (names !== undefined && !passes(names.egress))
    return pair('dns', TEXT.why.dns(...ends, listed(names.egress.policies)));
  const { policy, rule = 0 } = ingress.allowedBy ?? egress.allowedBy ?? {};
  if (policy === undefined) return pair('open', TEXT.why.open(...ends));
  // Each port may have a rule of its own.
  if (closed.length > 0 && open.length > 1)
    return pair('partly', TEXT.why.onPorts(...ends, withCommas(open.map(String))));
  if (closed.length > 0)
    return pair('partly', TEXT.why.partly(...ends, withCommas(open.map(String)), policy, rule + 1));
  return pair('allowed', TEXT.why.allowed(...ends, policy, rule + 1));
}

export const listed = (names: readonly string[]): string =>
  withCommas(names.length > 3 ? [...names.slice(0, 3), '…'] : names);

export const isBlocked = ({ verdict }: Pair): boolean => verdict === 'in' || verdict === 'out' || verdict === 'dns';
