/** Which workload each pod belongs to, with the colour and the version that every view gives it. */

import { readyOf } from '../../model/api/conditions.ts';
import type {
  ControllerRevision,
  Node,
  Pod,
  ReplicaSet,
  Service,
  StatefulSet,
} from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { type Template, templateOf } from '../../model/api/pod-template.ts';
import { isSystemKey, keyIn, keyOf } from '../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import { countOf, podsBy, sampleOf } from '../../model/pods/pod-groups.ts';
import { podState } from '../../model/pods/pod-status.ts';
import { workloadKeyOf } from '../../model/pods/workload-key.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import { viewOf } from '../../model/views/components.ts';
import { glyphFor } from './app-glyphs.ts';
import { APP_COLOURS, LOOK_ALIKES, SYSTEM_COLOUR } from './colours.ts';
import type { PodStyle } from './drawing/row.ts';
import type { Memory } from './focus.ts';
import { type Hues, huesOf } from './hues.ts';
import type { Colour } from './scene.ts';
import { TEXT } from './text.ts';

/** A workload that no other workload owns, or a pod that has no workload. */
export interface App {
  readonly key: string;
  readonly object: KubernetesObject;
  readonly isSystem: boolean;
  readonly colour: Colour;
  /** Oldest first, unless there are hundreds. */
  readonly pods: readonly Pod[];
  /** The same, unless there are hundreds: then some of each revision and each state, which is enough to search. */
  readonly sample: readonly Pod[];
  /** How many of a workload's pods are being deleted. */
  readonly leaving: number;
  /** The newest first; empty unless a pod of an older revision still exists. */
  readonly revisions: readonly Revision[];
}

export interface Revision {
  /** The image's tag, or the revision's age or number where the tags are the same. */
  readonly tag: string;
  readonly isImageTag: boolean;
  readonly isOld: boolean;
  readonly pods: readonly Pod[];
  /** How many of them are being deleted. */
  readonly leaving: number;
  has(pod: Pod): boolean;
}

/** In the order of their creation, which does not change while they exist. */
export const byAge = (one: KubernetesObject, other: KubernetesObject): number =>
  compare(one.metadata.creationTimestamp, other.metadata.creationTimestamp) ||
  compare(one.metadata.name, other.metadata.name);

const compare = (one = '', other = ''): number => (one < other ? -1 : one > other ? 1 : 0);

/** More pods than this are only counted, so sorting them would be wasted. */
const MOST_SORTED = 300;

export const oldestFirst = (pods: readonly Pod[]): readonly Pod[] =>
  pods.length > MOST_SORTED ? pods : pods.toSorted(byAge);

/** The pods of each of a workload's controllers: itself, or its ReplicaSets or Jobs. */
type Groups = readonly (readonly Pod[])[];

/** By the first of their groups. */
const lastJoined = new WeakMap<readonly Pod[], { readonly groups: Groups; readonly pods: readonly Pod[] }>();

/** The same array for as long as none of the pods changes, so that they are not sorted or counted again. */
function joined(groups: Groups): readonly Pod[] {
  const [first] = groups;
  if (first === undefined) return [];
  const last = lastJoined.get(first);
  if (last?.groups.length === groups.length && last.groups.every((group, i) => group === groups[i])) return last.pods;
  const pods = oldestFirst(([] as Pod[]).concat(...groups));
  lastJoined.set(first, { groups, pods });
  return pods;
}

/** Colours that apps keep whatever else comes and goes, by `namespace/name`. */
export type KeptColours = Readonly<Record<string, Colour>>;

/** An index of a cluster's workloads, made once for a scene. */
export class Apps {
  /** In the order of their creation. */
  readonly all: readonly App[];
  readonly #colours: ReadonlyMap<string, Colour>;
  readonly #state: ClusterState;
  readonly #findHues: () => Hues;
  #hues: Hues | undefined;
  readonly #byKey = new Map<string, App>();
  /** By the UID of a pod's controller, which a thousand pods may share. */
  readonly #byOwner = new Map<string | undefined, App | undefined>();

  constructor(state: ClusterState, colourOf?: (workload: KubernetesObject) => Colour, memory: Memory = {}) {
    this.#state = state;
    const groups = new Map<KubernetesObject, (readonly Pod[])[]>();
    for (const kind of WORKLOAD_KINDS)
      for (const object of objectsOf(state, state.keysOfKind(kind)))
        if (this.#ownerOf(object) === undefined) groups.set(object, []);
    for (const pods of podsBy(state, 'owner').values()) {
      const root = this.#rootOf(pods[0] as Pod);
      if (root === pods[0]) for (const pod of pods) groups.set(pod, [[pod]]);
      else if (groups.get(root)?.push(pods) === undefined) groups.set(root, [pods]);
    }
    const roots = [...groups.keys()].sort(byAge);
    const colours = coloursFor(
      roots.filter((one) => !isSystemKey(keyIn(one))),
      memory.colours ?? {},
    );
    this.#colours = colours;
    const apps = roots.map((object): App => {
      const key = keyIn(object);
      const own = groups.get(object) ?? [];
      const isSystem = isSystemKey(key);
      const colour = isSystem ? SYSTEM_COLOUR : (colourOf?.(object) ?? (colours.get(fullName(object)) as Colour));
      const pods = joined(own);
      const leaving = own.reduce((sum, group) => sum + countOf(group, 'terminating'), 0);
      const sample = pods.length > MOST_SORTED ? own.flatMap(sampleOf) : pods;
      return { key, object, isSystem, colour, pods, sample, leaving, revisions: revisionsOf(state, object, own) };
    });
    this.#findHues = () => {
      const workloads = apps
        .filter(({ isSystem }) => !isSystem)
        .map(({ object, colour: usual, sample }) => {
          return { object, name: fullName(object), usual, sample, history: historyOf(state, object) };
        });
      return huesOf(workloads, memory.hues);
    };
    this.all = memory.hues
      ? apps.map((app) => ({ ...app, colour: this.hues.of.get(app.object)?.own ?? app.colour }))
      : apps;
    for (const app of this.all) this.#byKey.set(app.key, app);
  }

  get hues(): Hues {
    this.#hues ??= this.#findHues();
    return this.#hues;
  }

  /** The colour of an app's pipes and of its name: in free play, that of the version which serves. */
  servingColourOf(app: App): Colour {
    return this.#hues?.of.get(app.object)?.serving ?? app.colour;
  }

  get colours(): KeptColours {
    return Object.fromEntries(this.#colours);
  }

  /** The app of a pod, a ReplicaSet or a workload; of a Service, the first app that it selects. */
  of(key: string | undefined): App | undefined {
    const object = key === undefined ? undefined : this.#state.object(key);
    if (object === undefined) return undefined;
    if (object.kind === 'Service') return this.all.find((app) => selects(object as Service, app));
    return this.#byKey.get(keyIn(this.#rootOf(object)));
  }

  ofPod(pod: Pod): App | undefined {
    const owner = controllerOf(pod)?.uid;
    const known = this.#byOwner.get(owner);
    if (known && known.object.metadata.namespace === pod.metadata.namespace) return known;
    const root = this.#rootOf(pod);
    const app = this.#byKey.get(keyIn(root));
    if (root !== pod) this.#byOwner.set(owner, app);
    return app;
  }

  /** Undefined unless the pod's workload is in the middle of a rollout. */
  revisionOf(pod: Pod): Revision | undefined {
    return this.ofPod(pod)?.revisions.find(({ has }) => has(pod));
  }

  /** How a pod is drawn. Nobody knows how it is while its node is off or silent. */
  styleOf(pod: Pod): PodStyle {
    const node = pod.spec.nodeName;
    const { colour = SYSTEM_COLOUR, revisions, object } = this.ofPod(pod) ?? {};
    const isOld = revisions?.find(({ has }) => has(pod))?.isOld;
    const { look } = podState(pod);
    const isOver = look === 'terminating' || look === 'succeeded' || look === 'failed';
    if (node === undefined || isOver) return { colour, isOld, look };
    if (isOutOfTouch(this.#state, node)) return { colour, isOld, look: 'unknown' };
    const { namespace, name } = pod.metadata;
    const pulls = viewOf(this.#state.component(`kubelet@${node}`), 'kubelet')?.pulls;
    const pull = look === 'crash-loop' ? undefined : pulls?.find((one) => one.pod === `${namespace}/${name}`);
    if (pull === undefined) return { colour, isOld, look, glyph: glyphOf(object) };
    return { colour, isOld, look: 'pulling', fraction: pull.totalBytes > 0 ? pull.doneBytes / pull.totalBytes : 0 };
  }

  #ownerOf({ metadata }: KubernetesObject): KubernetesObject | undefined {
    const owner = metadata.ownerReferences?.find(({ controller }) => controller);
    if (owner === undefined || !WORKLOAD_KINDS.includes(owner.kind)) return undefined;
    const found = this.#state.object(keyOf(owner.kind, metadata.namespace, owner.name));
    return found?.metadata.uid === owner.uid ? found : undefined;
  }

  /** A pod is at most two steps from its workload. The limit also ends a circle of owner references. */
  #rootOf(object: KubernetesObject): KubernetesObject {
    const owner = this.#ownerOf(object);
    return owner === undefined ? (this.#formerRootOf(object) ?? object) : (this.#ownerOf(owner) ?? owner);
  }

  /** A pod outlives its deleted ReplicaSet or Job for a while. The controllers name those after their own owner. */
  #formerRootOf(object: KubernetesObject): KubernetesObject | undefined {
    const { kind, name = '' } = (object.kind === 'Pod' && controllerOf(object)) || {};
    const [, cronJob] = /^(.+)-\d{8,}$/.exec(name) ?? [];
    if (kind === 'Job' && cronJob) return this.#state.object(keyOf('CronJob', object.metadata.namespace, cronJob));
    const key = kind === 'ReplicaSet' ? workloadKeyOf(object as Pod) : '';
    return key.startsWith('Deployment/') ? this.#state.object(key) : undefined;
  }
}

/** Whether a machine is off, or the API server no longer hears from its kubelet. */
export function isOutOfTouch(state: ClusterState, node: string): boolean {
  return state.machine(node)?.powered === false || readyOf(state.object<Node>(`Node//${node}`)) === 'Unknown';
}

/** The apps of the examples and lessons, by their place in `APP_COLOURS`. They choose first. */
const USUAL = [
  'shop',
  'stock',
  'client',
  'db database',
  'web cache canary shop-new monitor',
  'report log-agent backup',
];

const usualPlace = (name: string): number => USUAL.findIndex((names) => names.split(' ').includes(name));

/** A Deployment names its ReplicaSets after itself and their `pod-template-hash`, and they name their pods. */
function deploymentNameOf({ kind, metadata }: KubernetesObject): string | undefined {
  const hash = metadata.labels?.['pod-template-hash'];
  const prefix = kind === 'ReplicaSet' ? `${metadata.name}-` : kind === 'Pod' ? metadata.generateName : undefined;
  return hash !== undefined && prefix?.endsWith(`-${hash}-`) ? prefix.slice(0, -hash.length - 2) : undefined;
}

/** A pod or a ReplicaSet that has lost its owner keeps the colour of its Deployment. */
const nameOf = (workload: KubernetesObject): string => deploymentNameOf(workload) ?? workload.metadata.name;

const fullName = (workload: KubernetesObject): string => `${workload.metadata.namespace}/${nameOf(workload)}`;

/**
 * A colour follows from the name, so it is the same in every cluster; the next free one avoids twins. Of namesakes in
 * several namespaces, the oldest keeps it.
 */
function coloursFor(workloads: readonly KubernetesObject[], kept: KeptColours): Map<string, Colour> {
  const colours = new Map<string, Colour>();
  const taken = new Set<number>();
  const oldest = new Map(workloads.toReversed().map((one) => [nameOf(one), one]));
  const names = new Set(workloads.map(fullName));
  for (const name of names) {
    const colour = kept[name];
    if (colour === undefined) continue;
    // Two apps may have had one colour at different times. If they meet, the younger takes a free one.
    if (taken.has(APP_COLOURS.indexOf(colour)) && names.size <= APP_COLOURS.length) continue;
    colours.set(name, colour);
    taken.add(APP_COLOURS.indexOf(colour));
  }
  const isUsual = (one: KubernetesObject): boolean => usualPlace(nameOf(one)) >= 0 && oldest.get(nameOf(one)) === one;
  for (const workload of [...workloads.filter(isUsual), ...workloads]) {
    if (colours.has(fullName(workload))) continue;
    const name = nameOf(workload);
    const ofNamesake = colours.get(fullName(oldest.get(name) ?? workload));
    if (taken.size === APP_COLOURS.length) taken.clear();
    let place = usualPlace(name);
    if (place < 0) place = [...name].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % APP_COLOURS.length;
    const free = APP_COLOURS.map((_, i) => (place + i) % APP_COLOURS.length).filter(
      (one) => !taken.has(one) && APP_COLOURS[one] !== ofNamesake,
    );
    const distinct = !isUsual(workload) ? free.find((one) => !taken.has(LOOK_ALIKES[one] ?? one)) : undefined;
    place = distinct ?? free[0] ?? APP_COLOURS.findIndex((one) => one !== ofNamesake);
    taken.add(place);
    colours.set(fullName(workload), APP_COLOURS[place] as Colour);
  }
  return colours;
}

export { templateOf };

const glyphs = new WeakMap<KubernetesObject, string>();

/** The icon on the pods of a workload. */
export function glyphOf(workload: KubernetesObject | undefined): string {
  if (workload === undefined) return glyphFor('');
  const glyph =
    glyphs.get(workload) ?? glyphFor(workload.metadata.name, templateOf(workload)?.spec.containers[0]?.image);
  glyphs.set(workload, glyph);
  return glyph;
}

/** Whether a Service's selector matches the pods that an app has or would make. */
export function selects({ metadata, spec }: Service, { object, pods }: App): boolean {
  const wanted = Object.entries(spec?.selector ?? {});
  if (wanted.length === 0 || object.metadata.namespace !== metadata.namespace) return false;
  const matches = (one?: Template): boolean => wanted.every(([name, value]) => one?.metadata?.labels?.[name] === value);
  return matches(templateOf(object)) || matches(pods[0]);
}

/** Of a Deployment's ReplicaSet. */
export const revisionNumberOf = ({ metadata }: KubernetesObject): number =>
  Number(metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);

const numberOf = (one: KubernetesObject): number => (one as ControllerRevision).revision ?? revisionNumberOf(one);

/** A workload's ReplicaSets or ControllerRevisions, the oldest first. The API's times are whole seconds. */
const historyOf = (state: ClusterState, { metadata }: KubernetesObject): KubernetesObject[] =>
  objectsOf(state, state.ownedBy(metadata.uid ?? '').filter(isRevision)).sort((one, other) =>
    one.metadata.creationTimestamp === other.metadata.creationTimestamp
      ? numberOf(one) - numberOf(other)
      : byAge(one, other),
  );

function revisionsOf(state: ClusterState, workload: KubernetesObject, byOwner: Groups): Revision[] {
  const { kind, metadata } = workload;
  const owned = objectsOf<ReplicaSet | ControllerRevision>(state, state.ownedBy(metadata.uid ?? '').filter(isRevision));
  if (owned.length < 2) return [];
  const isOf = (one: KubernetesObject, { metadata: { labels, ownerReferences } }: Pod): boolean => {
    if (kind === 'Deployment') return ownerReferences?.some(({ uid }) => uid === one.metadata.uid) === true;
    const hash = labels?.['controller-revision-hash'];
    return hash !== undefined && (one.metadata.name === hash || one.metadata.name === `${metadata.name}-${hash}`);
  };
  // After a rollback, the wanted ReplicaSet keeps its old number until the controller has acted.
  const [match, ...alike] = kind === 'Deployment' ? owned.filter((one) => podSpecOf(one) === podSpecOf(workload)) : [];
  const wantedSet = alike.length === 0 ? match?.metadata.name : undefined;
  const wanted = (workload as StatefulSet).status?.updateRevision ?? wantedSet;
  const groups = owned
    .sort(
      (a, b) => Number(b.metadata.name === wanted) - Number(a.metadata.name === wanted) || numberOf(b) - numberOf(a),
    )
    .map((one, i) => {
      const has = (pod: Pod): boolean => isOf(one, pod);
      const own =
        kind === 'Deployment' ? byOwner.filter(([pod]) => has(pod as Pod)) : byOwner.map((all) => all.filter(has));
      // A Deployment's pod completes only while it is being deleted.
      const leavingOf = (pods: readonly Pod[]): number =>
        kind === 'Deployment'
          ? countOf(pods, 'terminating') + countOf(pods, 'succeeded')
          : pods.filter(({ metadata }) => metadata.deletionTimestamp).length;
      const leaving = own.reduce((sum, pods) => sum + leavingOf(pods), 0);
      return { number: numberOf(one), isOld: i > 0, pods: joined(own), leaving, has };
    })
    .filter((one) => !one.isOld || one.pods.length > 0);
  if (groups.length < 2) return [];
  const versions = groups.map(({ number, pods }) => ({ number, template: pods[0] ?? templateOf(workload) }));
  const tags = tagsOf(versions);
  const isImageTag = imageTagsOf(versions) !== undefined;
  return groups.map(({ number: _, ...rest }, i) => ({ ...rest, tag: tags[i] as string, isImageTag }));
}

type Versions = readonly { readonly number: number; readonly template?: Template }[];

/** What tells some revisions apart: the tag of the first image that differs, or else their age, or their numbers. */
export function tagsOf(revisions: Versions): string[] {
  const newest = Math.max(...revisions.map(({ number }) => number));
  return (
    imageTagsOf(revisions) ??
    revisions.map(({ number }) =>
      revisions.length > 2 ? TEXT.version.revision(number) : number === newest ? TEXT.version.new : TEXT.version.old,
    )
  );
}

function imageTagsOf(revisions: Versions): string[] | undefined {
  const images = revisions.map(({ template }) => template?.spec.containers.map(({ image }) => image));
  const changed = images[0]?.findIndex((image, i) => images.some((other) => other?.[i] !== image)) ?? -1;
  const tags = images.map((own) => /:([\w.-]{1,12})$/.exec(own?.[changed] ?? '')?.[1]);
  return !tags.includes(undefined) && new Set(tags).size === tags.length ? (tags as string[]) : undefined;
}

const podSpecOf = (owner: KubernetesObject): string => JSON.stringify(templateOf(owner)?.spec);

const isRevision = (key: string): boolean => key.startsWith('ReplicaSet/') || key.startsWith('ControllerRevision/');
