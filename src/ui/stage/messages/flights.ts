import type { Pod } from '../../../model/api/generated/types.ts';
import { colour } from '../../kit/colours.ts';
import { podColour } from '../../kit/pod-colours.ts';
import type { Session } from '../../session/session.ts';
import { centre, type Path, type Point, pathOf, pointAt } from '../geometry.ts';
import type { Layout, MachineBox } from '../layout/types.ts';
import type { Routes } from '../routes.ts';
import { placeOf } from '../seats.ts';
import { waitingPlaces } from '../waiting.ts';
import { type Scene, toScreen } from './screen.ts';
import { drawPodBox } from './shapes.ts';

/** A pod on its way from the list of those without a node to its own: an afterimage of a binding, in real time. */
interface Flight {
  readonly key: string;
  readonly path: Path;
  readonly startWallMs: number;
}

const FLIGHT_WALL_MS = 900;
/** A thousand pods bound at once need not all be seen flying. */
const MAX_FLIGHTS = 24;

/** Pods that were given a node fly there, along the lines. */
export class Flights {
  private readonly session: Session;
  readonly #layout: Layout;
  readonly #routes: Routes;
  #flights: Flight[] = [];

  constructor(session: Session, layout: Layout, routes: Routes) {
    this.session = session;
    this.#layout = layout;
    this.#routes = routes;
  }

  add(bound: readonly { readonly key: string; readonly node: string }[], wallMs: number): void {
    for (const { key, node } of bound.slice(0, MAX_FLIGHTS - this.#flights.length)) {
      const box = this.#layout.machines.find(({ name }) => name === node);
      const [start] = waitingPlaces(this.#layout, [key]).places;
      if (box === undefined || start === undefined) continue;
      this.#flights.push({ key, path: this.#pathTo(box, centre(start.rect), key), startWallMs: wallMs });
    }
  }

  /** Along the list, down the node's own line, and to its seat. */
  #pathTo(box: MachineBox, start: Point, key: string): Path {
    const [first, ...rest] = this.#routes.between(this.#layout.apiservers[0]!.id, `machine@${box.name}`)?.points ?? [];
    const seat = centre(placeOf(this.session, box, key, this.#layout.measures));
    return pathOf(first === undefined ? [start, seat] : [start, { x: first.x, y: start.y }, ...rest, seat]);
  }

  get isEmpty(): boolean {
    return this.#flights.length === 0;
  }

  paint(context: CanvasRenderingContext2D, { wallMs, transform }: Scene): boolean {
    this.#flights = this.#flights.filter(({ startWallMs }) => wallMs - startWallMs < FLIGHT_WALL_MS);
    for (const { key, path, startWallMs } of this.#flights) {
      const pod = this.session.mirror.object<Pod>(key);
      if (pod === undefined) continue;
      const share = ease(Math.max(0, wallMs - startWallMs) / FLIGHT_WALL_MS);
      drawPodBox(context, toScreen(pointAt(path, share), transform), 11 * transform[2], colour(podColour(pod)));
    }
    return this.#flights.length > 0;
  }
}

const ease = (t: number): number => (t < 0.5 ? 2 * t * t : 1 - (-2 * t + 2) ** 2 / 2);
