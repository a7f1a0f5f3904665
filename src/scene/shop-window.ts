/** A strip beside a lesson's picture: the page that the users get, and whether they are served. */
import type { ClusterState } from '../model/cluster-state.ts';
import { point, rect } from './geometry.ts';
import { Sheet } from './ideas/kit/sheet.ts';
import { addBrowser, customers, shopfrontOf, verdict, verdictText } from './ideas/kit/shopfront.ts';
import type { Answers } from './questions.ts';
import type { Scene } from './scene.ts';

/** Its marks are in the coordinates of the scene. It has no boxes while nobody sends requests. */
export function shopWindow(state: ClusterState, answers: Answers | undefined): Scene {
  const sheet = new Sheet(state, { answers }, false);
  const shop = shopfrontOf(sheet);
  if (shop !== undefined) {
    const { percent, shown } = shop;
    addBrowser(sheet, rect(4, 4, 370, 122), shown, 'version');
    const words = verdict(point(580, 65), percent, { width: 216, size: 23, align: 'start' });
    sheet.add('customers', [customers(point(480, 65), percent), words], { label: verdictText(percent) });
  }
  return { width: 800, height: 130, boxes: sheet.boxes, wires: [], queries: sheet.questions.queries };
}
