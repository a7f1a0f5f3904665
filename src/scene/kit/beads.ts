/**
 * A bead is one real request. A request is over within milliseconds, so its bead follows it along the same lane in about
 * a second of the cluster's time, and stands still when that does.
 */
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import type { Flight } from '../../model/views/users.ts';
import { bottom, type Path, type Point, pathOf, pointAt, type Rect, right } from './geometry.ts';
import type { Scene, Wire } from './scene.ts';

const TRAVEL_MS = 1400;
const MOST = 24;
/** When time runs faster than this, beads would only flicker. */
const FASTEST = 3;

export interface Bead extends Point {
  readonly colour: string;
  readonly radius: number;
  readonly isLost: boolean;
}

export class Beads {
  readonly #flights = new Map<number, { readonly flight: Flight; readonly pod?: string }>();
  #lanes: readonly Wire[] = [];
  #stations: readonly Rect[] = [];
  #paths = new Map<string, { readonly path: Path; readonly lane: Wire } | undefined>();

  /** False if the lanes are the same as in the scene before, as they mostly are. */
  show({ wires, boxes }: Scene): boolean {
    const before = JSON.stringify(this.#lanes);
    this.#lanes = wires.filter(({ carries }) => carries === 'requests');
    this.#stations = boxes.filter(({ id }) => this.#lanes.some(({ from }) => from === id));
    const hasChanged = JSON.stringify(this.#lanes) !== before;
    if (hasChanged) this.#paths = new Map();
    return hasChanged;
  }

  /** No bead leaves the rectangle around these points. */
  get corners(): Point[] {
    return this.#lanes.flatMap(({ points }) => points);
  }

  hear({ users, now }: ClusterState): void {
    for (const [id, { flight }] of this.#flights)
      if (flight.sentAt > now || now - flight.sentAt > TRAVEL_MS) this.#flights.delete(id);
    const shown = mainUsers(users);
    for (const flight of [...(shown?.inFlight ?? []), ...(shown?.ended ?? [])]) {
      if (this.#flights.size >= MOST && !this.#flights.has(flight.id)) continue;
      this.#flights.set(flight.id, {
        flight,
        pod: shown?.endpoints.find(({ address }) => address === flight.endpoint)?.pod,
      });
    }
  }

  /** Whether any may be seen while time passes at this rate. */
  areShown(rate: number): boolean {
    return rate <= FASTEST && this.#flights.size > 0 && this.#lanes.length > 0;
  }

  at(now: number, rate: number): Bead[] {
    if (!this.areShown(rate)) return [];
    return [...this.#flights.values()].flatMap(({ flight, pod }) => {
      const share = (now - flight.sentAt) / TRAVEL_MS;
      const way = share < 0 || share > 1 ? undefined : this.#wayOf(flight, pod);
      if (way === undefined) return [];
      const at = pointAt(way.path, share);
      // Inside a packet filter or a load balancer it is out of sight, so that it covers no text.
      if (this.#stations.some((box) => at.x > box.x && at.x < right(box) && at.y > box.y && at.y < bottom(box)))
        return [];
      const isLost = flight.end !== undefined && flight.end !== 'answered' && share > 0.85;
      return { ...at, colour: way.lane.colour, radius: Math.min(4.5, way.lane.width + 1), isLost };
    });
  }

  /** The lanes from the users to the request's pod, through the node at which it really entered. */
  #wayOf({ hops }: Flight, pod: string | undefined): { readonly path: Path; readonly lane: Wire } | undefined {
    const entry = hops.find(({ place }) => place !== 'outside' && place !== 'cloud' && !place.includes('/'))?.place;
    const id = `${entry} ${pod}`;
    if (!this.#paths.has(id)) {
      const isEntry = (box: string): boolean =>
        entry !== undefined && (box.endsWith(`@${entry}`) || box === `node/${entry}`);
      const branch = this.#lanes.find(({ pods }) => pods?.includes(pod ?? ''));
      const last = this.#lanes.find(({ from, to }) => to === pod && (isEntry(from) || !from.includes('@'))) ?? branch;
      // Where no lane leads to the pod, a request is followed as far as its node, or its app's entrance.
      const first = this.#lanes.find(({ to }) => isEntry(to) || /^(Service|Ingress|Gateway)\/[^#]*$/.test(to));
      const lanes = [last ?? first ?? this.#lanes.find(({ from }) => from === 'users')].flatMap((lane) => lane ?? []);
      // Each lane begins where the one before it ends, and the first begins at the users.
      for (let before = lanes[0]; before !== undefined && lanes.length < 5; ) {
        before = this.#lanes.find(
          (lane) => lane.to === lanes[0]?.from && !lanes.includes(lane) && lane.from !== last?.from,
        );
        if (before !== undefined) lanes.unshift(before);
      }
      this.#paths.set(
        id,
        lanes[0] && {
          path: pathOf(lanes.flatMap(({ points }) => points)),
          lane: { ...lanes[0], ...(branch && { colour: branch.colour }) },
        },
      );
    }
    return this.#paths.get(id);
  }
}
