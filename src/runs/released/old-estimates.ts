import { type Choice, choicesUpTo, type SimulatedCluster } from '../../engine/cluster.ts';
import { isOldReason, OldStream, oldDrawsAtZero, SUFFIX_DRAWS, UID_DRAWS } from './old-stream.ts';

/** A choice of today's API server, with the place in the random stream at which an old engine probably made it. */
export interface Estimate {
  readonly choice: Choice;
  readonly place: number;
}

/** How far before its end a choice began. A pod's UID is drawn before the name of its token volume and its own. */
function drawsOf({ key, previous }: Choice): number {
  if (key.startsWith('name ')) return SUFFIX_DRAWS;
  if (!key.startsWith('uid ')) return 1;
  const isNamed = previous?.key.startsWith('name ') === true && key.endsWith(previous.value);
  return UID_DRAWS + (isNamed ? SUFFIX_DRAWS : 0) + (key.startsWith('uid Pod/') ? SUFFIX_DRAWS : 0);
}

/** An API server's stream, and what today's engine has drawn from it that the old ones did not. */
export class OldServer {
  readonly stream: OldStream;
  /** Whether it is known how much the old engines had drawn at time 0. */
  readonly isCalibrated: boolean;
  private readonly address: string;
  private readonly placeAtZero: number;
  private readonly surplusAtZero: number;

  /** `cluster` is at time 0. */
  private constructor(address: string, cluster: SimulatedCluster, oldDraws: number | undefined) {
    this.address = address;
    this.stream = new OldStream(address, cluster.kernel.seed);
    this.isCalibrated = oldDraws !== undefined;
    this.placeAtZero = this.placeIn(cluster);
    this.surplusAtZero = oldDraws === undefined ? 0 : this.placeAtZero - oldDraws;
  }

  /** The API servers of a cluster that is at time 0. */
  static allOf(cluster: SimulatedCluster): OldServer[] {
    const running = [...cluster.kernel.processes.keys()].filter((address) => address.startsWith('apiserver@'));
    if (running.length === 0)
      return [...cluster.kernel.machines.keys()].map((host) => new OldServer(`apiserver@${host}`, cluster, undefined));
    const oldDraws = running.length === 1 ? oldDrawsAtZero(cluster.options, cluster.list('Node').length) : undefined;
    return running.map((address) => new OldServer(address, cluster, oldDraws));
  }

  placeIn({ kernel }: SimulatedCluster): number {
    const stream = kernel.streams.get(this.address);
    return stream === undefined ? 0 : this.stream.placeOf(stream.position);
  }

  estimates(cluster: SimulatedCluster): Estimate[] {
    const newEvents = this.placesOfNewEvents(cluster);
    return choicesUpTo(cluster.kernel.choices.last)
      .filter(({ by }) => by === this.address)
      .map((choice) => {
        const place = this.stream.placeOf(choice.position) - drawsOf(choice);
        const surplus = this.surplusAtZero + UID_DRAWS * newEvents.filter((event) => event < place).length;
        return { choice, place: place - surplus };
      });
  }

  /** Where the UIDs were drawn of Events that the old engines did not record. */
  private placesOfNewEvents(cluster: SimulatedCluster): number[] {
    const words = new Set(
      cluster
        .list('Event')
        .filter((event) => !isOldReason((event as { reason?: string }).reason))
        .map(({ metadata }) => Number.parseInt(metadata.uid ?? '', 16)),
    );
    const places: number[] = [];
    const end = words.size === 0 ? 0 : this.placeIn(cluster);
    for (let place = this.placeAtZero; place < end; place++)
      if (words.has(this.stream.wordAt(place))) places.push(place);
    return places;
  }
}
