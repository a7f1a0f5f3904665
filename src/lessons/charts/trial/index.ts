/** The figures of a lesson's control: what came of one value, in a copy of the cluster. */

import type { Scene } from '../../../scene/kit/scene.ts';
import type { Trial } from '../../format/calls.ts';
import type { Control, TrialChart } from '../../format/lesson.ts';
import { drawPods, drawRoom, drawRules } from './nodes.ts';
import { drawChain, drawMembers, drawRequests, drawTimeline } from './readings.ts';
import { LEAST_WIDTH, Rows } from './rows.ts';

export type DrawnFigure = Exclude<TrialChart, 'terminal'>;

const FIGURES: Readonly<Record<DrawnFigure, (rows: Rows, trial: Trial, control: Control) => void>> = {
  room: drawRoom,
  members: drawMembers,
  pods: drawPods,
  rules: drawRules,
  requests: drawRequests,
  chain: drawChain,
  timeline: drawTimeline,
};

export function trialScene(figure: DrawnFigure, trial: Trial, control: Control, width: number): Scene {
  const rows = new Rows(Math.max(LEAST_WIDTH, Math.floor(width)));
  FIGURES[figure](rows, trial, control);
  return { width: rows.width, height: Math.ceil(rows.y), boxes: rows.boxes, wires: [] };
}
