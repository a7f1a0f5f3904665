/** Finds effects that a picture has before the step that tells of them. It knows only the steps' sentences and what is shown. */
import { isReady } from '../../model/api/conditions.ts';
import type { EndpointSlice, Pod } from '../../model/api/generated/types.ts';
import { asShown } from '../../model/pods/as-shown.ts';
import type { Beat } from '../../model/protocol/story.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import { viewOf } from '../../model/views/components.ts';

type Kind = 'exists' | 'placed' | 'pulled' | 'started' | 'ready' | 'ending' | 'listed' | 'routed';

/** One thing that a picture shows. `id` tells it from the same of another object of that name. */
interface Sight {
  readonly kind: Kind;
  readonly key: string;
  readonly id: string;
}

/** What a kind of step brings about, and to which kind of object. */
const EFFECTS: Readonly<Partial<Record<Beat['fact']['say'], readonly [Kind, string]>>> = {
  'services-wanted': ['exists', 'Service'],
  'set-made': ['exists', 'ReplicaSet'],
  'sets-made': ['exists', 'ReplicaSet'],
  'pods-made': ['exists', 'Pod'],
  'apps-pods-made': ['exists', 'Pod'],
  'rollout-pods-made': ['exists', 'Pod'],
  'job-pods-made': ['exists', 'Pod'],
  'pods-placed': ['placed', 'Pod'],
  'images-fetched': ['pulled', 'Pod'],
  'containers-started': ['started', 'Pod'],
  'pods-ready': ['ready', 'Pod'],
  'pods-leaving': ['ending', 'Pod'],
  'pods-given-up': ['ending', 'Pod'],
  'endpoints-listed': ['listed', 'Service'],
  'rules-written': ['routed', 'Service'],
};

/** These come and go, and the steps leave some of their changes out. So only a change since the step before is early. */
const RECURRING: ReadonlySet<Kind> = new Set(['pulled', 'started', 'ready', 'listed', 'routed']);

/** The shortest virtual time. */
const TICK = 1 / 1024;

/** Follows the steps of a story or a lesson in their order. */
export class EarlyEffects {
  readonly found: string[] = [];
  /** How many effects have been checked. */
  checked = 0;
  private readonly pictures: { readonly name: string; readonly ids: ReadonlySet<string> }[] = [];

  /** A picture that belongs to no step, such as the one at a stop's end. */
  look(name: string, state: ClusterState, heldBack: Beat['heldBack']): readonly Sight[] {
    const sights = sightsIn(asShown(state, heldBack));
    this.pictures.push({ name, ids: new Set(sights.map(({ id }) => id)) });
    return sights;
  }

  /** `goTo` takes the state forward to a time. */
  async step(beat: Beat, state: ClusterState, goTo: (at: number) => unknown): Promise<void> {
    const { fact, arrivesAt, heldBack, objects, from, to } = beat;
    await goTo(from);
    const first = this.pictures.length;
    if (arrivesAt !== undefined) {
      this.look(`the beginning of ${fact.say}`, state, heldBack);
      await goTo(arrivesAt - TICK);
      this.look(`${fact.say}, before its message arrives`, state, heldBack);
    }
    const earlier = [...this.pictures];
    await goTo(to);
    const sights = this.look(fact.say, state, heldBack);
    const [kind, of] = EFFECTS[fact.say] ?? [];
    const own = sights.filter((one) => one.kind === kind && one.key.startsWith(`${of}/`) && objects.includes(one.key));
    for (const { id } of own) {
      const isOld = RECURRING.has(kind as Kind) && earlier[this.latestTold.get(kind) ?? 0]?.ids.has(id);
      const picture = isOld
        ? undefined
        : earlier.slice(RECURRING.has(kind as Kind) ? first - 1 : 0).find(({ ids }) => ids.has(id));
      this.checked++;
      if (picture !== undefined)
        this.found.push(`"${id}" belongs to ${fact.say} at ${to}, but is seen with ${picture.name}`);
    }
    this.latestTold.set(kind, earlier.length);
  }

  private readonly latestTold = new Map<Kind | undefined, number>();
}

function sightsIn(state: ClusterState): Sight[] {
  const sights: Sight[] = [];
  const see = (kind: Kind, key: string, detail = ''): void =>
    void sights.push({
      kind,
      key,
      id: `${kind} ${key} ${state.object(key)?.metadata.uid?.slice(0, 8)} ${detail}`.trim(),
    });
  for (const key of ['Pod', 'ReplicaSet', 'Service'].flatMap((kind) => state.keysOfKind(kind))) see('exists', key);
  for (const node of state.machineNames()) {
    const kubelet = viewOf(state.component(`kubelet@${node}`), 'kubelet');
    for (const key of state.podsOnNode(node)) {
      const isOwn = (pod: string): boolean => key === `Pod/${pod}`;
      see('placed', key);
      if (isReady(state.object(key) as Pod)) see('ready', key);
      if (kubelet?.pulls.some(({ pod }) => isOwn(pod))) see('pulled', key);
      if (kubelet?.pods.some((pod) => isOwn(pod.key) && pod.containers.length > 0)) see('started', key);
    }
    for (const [service, ips] of Object.entries(viewOf(state.component(`machine@${node}`), 'machine')?.endpoints ?? {}))
      see('routed', `Service/${service}`, `on ${node} to ${ips.toSorted()}`);
  }
  for (const key of state.keysOfKind('Pod')) if (state.object(key)?.metadata.deletionTimestamp) see('ending', key);
  for (const key of state.keysOfKind('Service')) {
    const [, namespace = '', name = ''] = key.split('/');
    const endpoints = objectsOf<EndpointSlice>(state, state.slicesOfService(namespace, name)).flatMap(
      (slice) => slice.endpoints ?? [],
    );
    const ready = endpoints.filter(({ conditions }) => conditions?.ready).flatMap(({ addresses }) => addresses);
    if (ready.length > 0) see('listed', key, `${ready.sort()}`);
  }
  return sights;
}
