import { mainUsers } from '../../../model/traffic/requests.ts';
import { BAD, GOOD } from '../../kit/colours.ts';
import { bottom, centre, clamp, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { customers } from '../../kit/sheet/customers.ts';
import { line, shifted } from '../../kit/sheet/marks.ts';
import { pill } from '../../kit/sheet/shapes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import {
  addBrowser,
  addPage,
  addSmallShop,
  type Shopfront,
  shopfrontOf,
  verdict,
  verdictText,
} from '../../kit/sheet/shopfront.ts';
import { street } from '../../kit/sheet/street.ts';
import { BODY, HUGE, SMALL, type TextOptions, TITLE } from '../../kit/sheet/type.ts';
import { PLAIN } from '../plain/text.ts';
import { canConnect, USERS } from './connectors.ts';
import type { MapDrawing } from './shared.ts';

/** From these heights on, the shop has its window, and the verdict a line of its own above it. */
const HEIGHT = { window: 140, tall: 236 };
/** From this width on, the verdict has room beside the customers. */
const LEAST_WIDE = 780;

interface Arrangement {
  readonly shop: Rect;
  readonly people: Point;
  readonly scale: number;
  readonly words: Point;
  readonly style: TextOptions;
  readonly hasScenery?: boolean;
}

export function addStreet(map: MapDrawing, area: Rect): void {
  const { sheet, layout } = map;
  // The control plane needs the room of the page.
  const isCorner = layout.plane !== undefined;
  const front = shopfrontOf(sheet);
  if (front === undefined) return;
  const { guided, figure } = sheet.focus;
  const { shop, people, scale, words, style, hasScenery } = isCorner
    ? cornerIn(area)
    : streetIn(area, layout.forksAbove === true);
  const isEndless = sheet.choice('street') === 'endless' || guided?.isBesideTask;
  const said = verdict(words, front, style);
  if (hasScenery && !figure) sheet.backdrop('street', street(area, front.pleased, isEndless, said), { area });
  if (isCorner) addSmallShop(sheet, shop, front);
  else if (area.height < HEIGHT.window) addPage(sheet, shop, front.shown);
  else addBrowser(sheet, shop, front.shown);
  sheet.add('users', [customers(people, front.pleased, scale), said], {
    area,
    label: verdictText(front),
    selects: guided ? undefined : { type: 'ghost', component: 'users' },
    connectsFrom: canConnect(map) ? USERS : undefined,
  });
  if (guided?.isBesideTask && hasScenery && area.width >= LEAST_WIDE)
    addVoice(sheet, shifted(people, 0, -36 * scale), front);
}

const cornerIn = (area: Rect): Arrangement => ({
  shop: rect(area.x, area.y + 2, 84, area.height - 4),
  people: point(area.x + 160, bottom(area) - 30),
  scale: 0.78,
  words: point(area.x + 234, centre(area).y),
  style: { width: area.width - 236, size: TITLE, align: 'start' },
});

function streetIn(area: Rect, isCentred: boolean): Arrangement {
  const isWide = area.width >= LEAST_WIDE;
  const height = Math.min(area.height - 10, isWide ? 164 : 144);
  const isInMiddle = isCentred && isWide && area.height >= HEIGHT.window;
  const shop = rect(
    isInMiddle ? centre(area).x - 145 : area.x + 2,
    bottom(area) - height - 6,
    isWide ? 290 : 262,
    height,
  );
  const width = right(area) - right(shop) - 4;
  const x = right(area) - width / 2;
  if (area.height < HEIGHT.window)
    return {
      shop,
      people: point(x, area.y + 19),
      scale: 0.55,
      words: point(x, area.y + 60),
      style: { width, size: SMALL },
    };
  if (!isWide && area.height < HEIGHT.tall)
    return {
      shop,
      people: point(x, shop.y + 40),
      scale: 1,
      words: point(x, shop.y + 108),
      style: { width, size: BODY },
    };
  const scale = clamp(width / 230, 0.9, 1.4);
  const isAbove = area.height >= HEIGHT.tall;
  if (isInMiddle) {
    const side = shop.x - area.x;
    return {
      shop,
      people: point(x - 12, bottom(shop) - 33 * scale),
      scale,
      words: isAbove ? point(centre(area).x, area.y + 36) : point(area.x + side / 2 + 8, area.y + 84),
      style: { width: isAbove ? 400 : side - 28, size: HUGE },
      hasScenery: true,
    };
  }
  const people = point(isAbove ? x - 6 : right(area) - 168, bottom(shop) - 33 * scale);
  const free = people.x - 84 * scale - right(shop);
  return {
    shop,
    people,
    scale,
    words: isAbove
      ? point(centre(area).x + (isWide ? 40 : 0), area.y + 46)
      : point(right(shop) + free / 2, area.y + 94),
    style: { width: isAbove ? 300 : free - 12, size: HUGE },
    hasScenery: true,
  };
}

/** The customers remember an outage for a few seconds. */
function addVoice(sheet: Sheet, heads: Point, { percent, pleased }: Shopfront): void {
  const hasWaited = mainUsers(sheet.state.users)
    ?.seconds.slice(-9, -3)
    .some(({ answered }) => answered === 0);
  if (pleased === 100 && !hasWaited) return;
  sheet.add('voice', [
    line([shifted(heads, 14, -34), shifted(heads, 4, -2)], { stroke: pleased < 100 ? BAD : GOOD }),
    pill(shifted(heads, 8, -48), pleased < percent ? PLAIN.misled : PLAIN.voice(percent), {
      width: Math.min(310, 2 * (sheet.width - heads.x - 10)),
      lines: 2,
      tone: pleased < 100 ? 'bad' : 'good',
    }),
  ]);
}
