/** Records the opening of the first visit, which the page plays while the engine is on its way. */

import { createCluster, perform, type SimulatedCluster } from '../engine/index.ts';
import { loadAllParts } from '../engine/parts.ts';
import type { PastRequest } from '../model/pictures/past.ts';
import {
  pullingPlug,
  type RecordedMoment,
  type RecordedVisit,
  VISIT_CLUSTER,
  VISIT_SETUP,
} from '../model/runs/first-visit.ts';
import type { Frame } from '../model/state/frame.ts';
import { REDRAW_AT_REST_MS } from '../scene/kit/travel.ts';
import { answerOf } from '../worker/answers.ts';

/** A stretch of the recording. */
interface Take {
  readonly ms: number;
  readonly frameMs: number;
}

const CALM: Take = { ms: 6_000, frameMs: REDRAW_AT_REST_MS };
const CUT: Take = { ms: 6_000, frameMs: 400 };
const DRAWN = /^(Node\/|(Pod|Deployment|ReplicaSet|Service|EndpointSlice)\/default\/)/;

export function record(): RecordedVisit {
  const calm = opened();
  const nodes = calm.moments[0]?.frame.machines.filter(({ role }) => role === 'worker') ?? [];
  const cuts = nodes.map(({ name }) => {
    const { cluster, film } = opened();
    perform(cluster, pullingPlug(name));
    return [name, film(CUT)];
  });
  return { calm: calm.moments, cuts: Object.fromEntries(cuts) };
}

/** A cluster at the end of the calm. `film` goes on with it. */
function opened(): { cluster: SimulatedCluster; moments: RecordedMoment[]; film(take: Take): RecordedMoment[] } {
  loadAllParts();
  const cluster = createCluster(VISIT_CLUSTER);
  for (const [act, until] of VISIT_SETUP) {
    perform(cluster, act);
    cluster.advance(until - cluster.now);
  }
  const frames: Frame[] = [];
  cluster.observe((frame) => frames.push(frame));
  const known = new Set<number>();
  const moment = (): RecordedMoment => {
    cluster.publish();
    const all = answerOf({ ask: 'picture', name: 'requests', about: { users: 'users', most: 12 } }, cluster, () => {
      throw new Error('A picture cannot ask for the run.');
    });
    const requests = (all as readonly PastRequest[]).filter(({ id }) => !known.has(id) && known.add(id));
    return { frame: drawnOf(frames.splice(0)), requests };
  };
  const film = ({ ms, frameMs }: Take): RecordedMoment[] =>
    Array.from({ length: ms / frameMs + 1 }, (_, i) => {
      if (i > 0) cluster.advance(frameMs);
      return moment();
    });
  return { cluster, moments: film(CALM), film };
}

/** One frame for several, without what the picture of nodes, pods and customers does not read. */
function drawnOf(frames: readonly Frame[]): Frame {
  const { now, machines, faults, users, etcdRevision, settled } = frames.at(-1) as Frame;
  return {
    now,
    machines,
    faults,
    etcdRevision,
    settled,
    full: frames.some(({ full }) => full),
    objects: frames.flatMap(({ objects }) => objects).filter(([key]) => DRAWN.test(key)),
    users: users?.map((one) => ({ ...one, inFlight: [], ended: [], latency: undefined, nodes: undefined })),
    components: [],
    inFlight: [],
    happened: [],
    captions: [],
    marks: [],
    planned: [],
  };
}
