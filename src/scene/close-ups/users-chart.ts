/** The last minute of one group of users, for a panel. */
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { rect } from '../kit/geometry.ts';
import type { Answers } from '../kit/questions.ts';
import type { Scene } from '../kit/scene.ts';
import { addLoadChart } from '../kit/sheet/load-chart.ts';
import { Sheet } from '../kit/sheet/sheet.ts';

const SIZE = { width: 460, height: 220 };
const SECONDS = 60;

export function usersChart(state: ClusterState, answers: Answers | undefined, users: string): Scene {
  const sheet = new Sheet(state, { answers }, true);
  const history = sheet.ask('loadHistory', { users, seconds: SECONDS });
  addLoadChart(sheet, rect(0, 0, SIZE.width, SIZE.height - 4), history, SECONDS);
  return { ...SIZE, boxes: sheet.boxes, wires: [], queries: sheet.questions.queries };
}
