/** The chain of writes that the latest change has set off. */

import { readyOf } from '../../../model/api/conditions.ts';
import type { Deployment, EndpointSlice, Node, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { componentOf, programAt } from '../../../model/machines/address.ts';
import { isSystemKey, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { TrailEntry } from '../../../model/pictures/trail.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { actorOf } from '../narrate/speakers.ts';
import { splitPath } from '../path.ts';
import type { Inspected } from './inspected.ts';
import { recentMessages, recentWrites, type Write } from './writes.ts';

type AnyWrite = Write<KubernetesObject>;

interface Change extends Omit<TrailEntry, 'nodes'> {
  readonly node?: string;
  readonly isOfJob: boolean;
  readonly ownerKind?: string;
}

type Requests = Map<string, { readonly sentAt: number; readonly program?: string }[]>;

/** The writes of one command follow each other, and each its request, within this time. */
const ONE_COMMAND_MS = 400;
/** Nodes that fall silent within this time belong to one outage. */
const ONE_OUTAGE_MS = 60_000;

export function trailOf({ kernel, inputs }: Inspected, { notBefore = 0, outageAt }: QuestionOf<'trail'>): TrailEntry[] {
  const requests = requestsOfPeople(kernel);
  const sent = [...requests.values()].flatMap((all) => all.map(({ sentAt }) => sentAt));
  const askedAt = startOfLast(
    sent.sort((one, other) => one - other),
    ONE_COMMAND_MS,
  );
  const changes = recentWrites(kernel, '/registry/').flatMap((write) => changeOf(write, requests) ?? []);
  const entriesOf = (chain: readonly Change[]): TrailEntry[] =>
    merged(chain).map((entry) => withRemover(kernel, entry));
  if (outageAt !== undefined) return entriesOf(ofOutage(changes.filter(({ at }) => at >= outageAt)));
  const cuts = inputs.faults.filter((one) => /power|partition/.test(one.fault.kind) && one.since <= kernel.now);
  const timesOf = (kinds: RegExp): number[] => changes.filter(({ what }) => kinds.test(what)).map(({ at }) => at);
  const start = Math.max(
    notBefore,
    startOfLast(timesOf(/wanted|deleted|applied/), ONE_COMMAND_MS),
    // A command that is still on its way has written nothing yet, but the one before it is history.
    kernel.now - askedAt < ONE_COMMAND_MS ? askedAt : 0,
    startOfLast(timesOf(/silent/), ONE_OUTAGE_MS),
    startOfLast(timesOf(/back/), ONE_OUTAGE_MS),
    ...cuts.map((one) => one.since),
  );
  return entriesOf(withoutEarlierPods(withoutOtherJobs(changes.filter(({ at }) => at >= start))));
}

/** Many controllers delete pods, and only the request says which one it was. */
function withRemover(kernel: Kernel, entry: TrailEntry): TrailEntry {
  if (entry.what !== 'removed') return entry;
  const { namespace, name } = splitKey(entry.key);
  for (const { body, from, sentAt } of recentMessages(kernel)) {
    if (body.type !== 'apiRequest' || body.method !== 'DELETE' || sentAt > entry.at) continue;
    if (body.path.split('?')[0]?.endsWith(`/${namespace}/pods/${name}`))
      return { ...entry, remover: actorOf(body.user) ?? componentOf(from) };
  }
  return entry;
}

/** A chain that creates pods follows those, and not others that an earlier change has left on their way. */
function withoutEarlierPods(changes: readonly Change[]): readonly Change[] {
  if (!changes.some(({ what }) => what === 'created')) return changes;
  const own = new Set(changes.filter(({ what }) => what === 'created' || what === 'applied').map(({ key }) => key));
  return changes.filter(({ what, key }) => (what !== 'placed' && what !== 'running') || own.has(key));
}

/** The pods of Jobs come and go by themselves, and do not follow from what a person has done to something else. */
function withoutOtherJobs(changes: readonly Change[]): readonly Change[] {
  const asked = changes.filter(({ what }) => /wanted|deleted|applied/.test(what));
  return asked.length === 0 || asked.some(({ isOfJob }) => isOfJob)
    ? changes
    : changes.filter(({ isOfJob }) => !isOfJob);
}

/** From the first silent node on, without what a node that has come back does meanwhile. */
function ofOutage(changes: readonly Change[]): Change[] {
  const start = changes.find(({ what }) => what === 'silent')?.at ?? Number.POSITIVE_INFINITY;
  const created = new Set(changes.filter(({ what }) => what === 'created').map(({ key }) => key));
  return changes.filter(
    ({ what, at, key }) => at >= start && what !== 'back' && (what !== 'running' || created.has(key)),
  );
}

function startOfLast(times: readonly number[], apartMs: number): number {
  return times.findLast((at, i) => i === 0 || at - (times[i - 1] as number) > apartMs) ?? 0;
}

/** When somebody last asked to write each object, by `Kind/name`. */
function requestsOfPeople(kernel: Kernel): Requests {
  const requests: Requests = new Map();
  for (const { body, from, to, sentAt } of recentMessages(kernel)) {
    if (body.type !== 'apiRequest' || body.method === 'GET') continue;
    const path = splitPath(body.path);
    const program = programAt(from);
    // A controller's reports set nothing off.
    const isAsked = program
      ? path?.subresource !== 'status' && !/^(Event|Lease)$/.test(path?.kind ?? '')
      : /^(kubectl|helm)/.test(body.agent) && componentOf(to) === 'apiserver';
    const id = `${path?.kind}/${path?.name || (body.body as Partial<KubernetesObject> | undefined)?.metadata?.name}`;
    if (path !== undefined && isAsked) requests.set(id, [...(requests.get(id) ?? []), { sentAt, program }]);
  }
  return requests;
}

/** Uses up the request that has caused the write, if a person sent it. */
function changeOf(write: AnyWrite, requests: Requests): Change | undefined {
  const { object, at } = write;
  const { kind, metadata } = object;
  const times = requests.get(`${kind}/${metadata.name}`) ?? [];
  const own = times.findIndex(({ sentAt }) => sentAt <= at && at - sentAt < ONE_COMMAND_MS);
  const key = keyOf(kind, metadata.namespace, metadata.name);
  const { program } = times[own] ?? {};
  if (own >= 0) times.splice(own, 1);
  else if (kind !== 'Node' && isSystemKey(key)) return undefined;
  const found = own >= 0 ? ofPerson(write) : ofComponent(write);
  const ownerKind = controllerOf(object)?.kind;
  const isOfJob = traitsOf(ownerKind ?? kind).pods === 'to-completion';
  return found && { at, key, isOfJob, ownerKind, count: 1, ...found, ...(program && { program }) };
}

type Found = Pick<Change, 'what' | 'node' | 'image'> & { readonly count?: number };

const replicasOf = (object: KubernetesObject | undefined): number | undefined =>
  (object as { spec?: { replicas?: number } } | undefined)?.spec?.replicas;

const imagesOf = (object: KubernetesObject): string[] =>
  (object as Deployment).spec?.template?.spec?.containers?.flatMap(({ image }) => image ?? []) ?? [];

const isLeaving = ({ object, before, isRemoval }: AnyWrite): boolean =>
  before?.metadata.deletionTimestamp === undefined && (isRemoval || object.metadata.deletionTimestamp !== undefined);

function ofPerson(write: AnyWrite): Found {
  const { object, before, isRemoval } = write;
  if (isRemoval || isLeaving(write)) return { what: 'deleted' };
  const count = traitsOf(object.kind).isScaled ? replicasOf(object) : undefined;
  if (count !== undefined && count !== replicasOf(before)) return { what: 'wanted', count };
  const image = before && imagesOf(object).find((one) => !imagesOf(before).includes(one));
  return { what: 'applied', image };
}

const readyIn = (slice: EndpointSlice | undefined): number =>
  slice?.endpoints?.filter(({ conditions }) => conditions?.ready).length ?? 0;

function ofComponent(write: AnyWrite): Found | undefined {
  if (write.object.kind === 'Pod') return ofPod(write as Write<Pod>);
  if (write.object.kind === 'Node') {
    const { object, before } = write as Write<Node>;
    const was = readyOf(before) === 'Unknown';
    const is = readyOf(object) === 'Unknown';
    return was === is ? undefined : { what: is ? 'silent' : 'back', node: object.metadata.name };
  }
  if (write.object.kind !== 'EndpointSlice' || write.isRemoval) return undefined;
  const { object, before } = write as Write<EndpointSlice>;
  return readyIn(object) === readyIn(before) ? undefined : { what: 'endpoints', count: readyIn(object) };
}

function ofPod(write: Write<Pod>): Found | undefined {
  const { object, before } = write;
  const node = object.spec.nodeName;
  if (isLeaving(write)) return { what: 'removed', node };
  if (before === undefined) return { what: 'created' };
  if (before.spec.nodeName !== node) return { what: 'placed', node };
  return readyOf(object) === 'True' && readyOf(before) !== 'True' ? { what: 'running', node } : undefined;
}

/** One entry for each kind of change. Endpoints get a second one, once new pods run. */
function merged(changes: readonly Change[]): TrailEntry[] {
  const groups = new Map<string, Change[]>();
  for (const change of changes) {
    const id = `${change.what} ${change.what === 'endpoints' && groups.has('running false')}`;
    const group = groups.get(id) ?? [];
    group.push(change);
    groups.set(id, group);
  }
  return [...groups.values()].map((group) => {
    const { what, at, key, program, image } = group[0] as Change;
    const latest = [...new Map(group.map((one) => [one.key, one.count])).values()];
    const nodes = [...new Set(group.flatMap(({ node }) => node ?? []))];
    const count = latest.reduce((sum, one) => sum + one, 0);
    const hasSeveralCreators = what === 'created' && new Set(group.map(({ ownerKind }) => ownerKind)).size > 1;
    const isDrawnOut = group.some((one) => one.at - at > 30_000);
    return {
      what,
      at,
      key,
      nodes,
      count,
      ...(program && { program }),
      ...(image && { image }),
      ...(isDrawnOut && { isDrawnOut }),
      ...(hasSeveralCreators && { hasSeveralCreators }),
    };
  });
}
