/** The first stop of each lesson, as the engine prepares it and Learn draws it. stills.ts runs this. */

import { createCluster, type SimulatedCluster } from '../../src/engine/cluster.ts';
import { loadAllParts } from '../../src/engine/parts.ts';
import { answered, type WatchedCluster, watchCluster } from '../../src/headless/scene.ts';
import { clusterOf } from '../../src/lessons/format/cluster.ts';
import { type Lesson, shownAt, viewAt } from '../../src/lessons/format/lesson.ts';
import { hidesEarlierCommands, narrowingAt, stagingOf } from '../../src/lessons/format/stop-picture.ts';
import { enter } from '../../src/lessons/play/stops.ts';
import { stopDataOf } from '../../src/lessons/walk/visits.ts';
import { stepHostOf } from '../../src/runs/steps/performer.ts';
import { type Drawing, stillDrawingOf } from '../../src/scene/figure/drawing.ts';
import type { Focus } from '../../src/scene/kit/focus.ts';
import { loadView } from '../../src/scene/views.ts';
import { optionsOfLesson } from '../../src/ui/kit/expected-start.ts';
import { hasStill, STILL_ROOMS } from '../../src/ui/pages/learn/stop/stills.ts';

interface Opening {
  readonly id: string;
  readonly address: string;
  readonly watched: WatchedCluster;
  readonly focus: Focus;
}

export function openingsOf(lessons: readonly (readonly [id: string, lesson: Lesson])[]): Opening[] {
  loadAllParts();
  const booted = new Map<string, SimulatedCluster>();
  return lessons
    .filter(([, lesson]) => hasStill(lesson))
    .map(([id, lesson]) => {
      const options = optionsOfLesson({ ...lesson, cluster: clusterOf(lesson) }, 1);
      const fresh = booted.get(JSON.stringify(options)) ?? createCluster(options);
      booted.set(JSON.stringify(options), fresh);
      const { cluster, state } = watchCluster(fresh.fork());
      const stopData = stopDataOf({ lesson, visits: [] }, 0);
      const entry = enter(stepHostOf(cluster), stopData);
      cluster.publish();
      const { stop } = stopData;
      const narrow = narrowingAt(lesson, 0, entry);
      const focus: Focus = {
        staging: stagingOf(stop, {
          parts: { context: narrow === undefined },
          secrets: { before: hidesEarlierCommands(stop) ? entry.at : undefined },
        }),
        only: shownAt(lesson, 0),
        points: stop.look,
        choices: stop.choices,
        hasControls: false,
        isLive: true,
      };
      const watched = { cluster, state: narrow?.(state) ?? state };
      return { id, address: viewAt(lesson, 0) as string, watched, focus };
    });
}

/** The openings may come from a copy of this module that speaks another language. */
export async function drawingsOf(openings: readonly Opening[]): Promise<[id: string, layout: string, Drawing][]> {
  const drawings: [string, string, Drawing][] = [];
  for (const { id, address, watched, focus } of openings) {
    const view = await loadView(address);
    for (const [layout, room] of Object.entries(STILL_ROOMS))
      drawings.push([id, layout, { ...stillDrawingOf(answered(view, watched, focus, room)), label: '' }]);
  }
  return drawings;
}
