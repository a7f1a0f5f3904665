/** A strip beside a lesson's picture: the page that the users get, and whether they are served. */
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { point, rect } from '../kit/geometry.ts';
import type { Answers } from '../kit/questions.ts';
import type { Scene } from '../kit/scene.ts';
import { customers } from '../kit/sheet/customers.ts';
import { person } from '../kit/sheet/shapes.ts';
import { Sheet } from '../kit/sheet/sheet.ts';
import { addBrowser, addPage, shopfrontOf, verdict, verdictText } from '../kit/sheet/shopfront.ts';
import { street } from '../kit/sheet/street.ts';
import { SMALL } from '../kit/sheet/type.ts';

/** These pictures draw the customers themselves. */
const WITH_CUSTOMERS = /^idea\/(rollout|routes|load|autoscaling|entrances)\b/;

/** Its marks are in the coordinates of the scene. It has no boxes while nobody sends requests. A phone gets the slim one. */
export function shopWindow(
  state: ClusterState,
  answers: Answers | undefined,
  isSlim = false,
  view = '',
  wrongPage?: string,
): Scene {
  const hasFaces = !WITH_CUSTOMERS.test(view);
  const sheet = new Sheet(state, { answers }, false);
  const shop = shopfrontOf(sheet, wrongPage);
  if (shop !== undefined && isSlim) {
    const { pleased, shown } = shop;
    addPage(sheet, rect(4, 3, 216, 56), shown);
    const words = verdict(point(hasFaces ? 266 : 232, 29), shop, { width: 176, size: SMALL, align: 'start' });
    sheet.add('customers', [hasFaces && person(point(243, 31), pleased < 100, 0.8), words], {
      label: verdictText(shop),
    });
  } else if (shop !== undefined) {
    const { pleased, shown } = shop;
    const words = verdict(point(hasFaces ? 238 : 310, 68), shop, { width: 216, size: 23, align: 'end' });
    sheet.backdrop('street', street(rect(0, 0, 800, 144), pleased, true, words));
    addBrowser(sheet, rect(hasFaces ? 254 : 330, 19, 320, 120), shown, 'version');
    sheet.add('customers', [hasFaces && customers(point(670, 105), pleased), words], { label: verdictText(shop) });
  }
  const size = isSlim ? { width: 442, height: 62 } : { width: 800, height: 146 };
  return { ...size, boxes: sheet.boxes, wires: [], queries: sheet.questions.queries };
}
