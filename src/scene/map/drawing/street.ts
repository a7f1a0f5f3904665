/** The users as customers in front of a shop, whose window shows what the app really answers. */

import { mainUsers } from '../../../model/traffic/requests.ts';
import { isFailingNow, unservedOf } from '../../../model/traffic/tallies.ts';
import { BAD, GOOD } from '../../kit/colours.ts';
import { bottom, clamp, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { customers } from '../../kit/sheet/customers.ts';
import { boundsOf, faded, line, shifted } from '../../kit/sheet/marks.ts';
import { pill } from '../../kit/sheet/shapes.ts';
import type { BoxOptions, Sheet } from '../../kit/sheet/sheet.ts';
import { addBrowser, addPage, type Shopfront, verdict } from '../../kit/sheet/shopfront.ts';
import { street } from '../../kit/sheet/street.ts';
import { BODY, HUGE, SMALL, type TextOptions } from '../../kit/sheet/type.ts';
import { includes } from '../../kit/staging.ts';
import { SHOP_WIDTH, STREET, WIDE_STREET } from '../layout/top.ts';
import { TEXT } from '../text.ts';
import type { MapDrawing } from './shared.ts';

interface Arrangement {
  readonly shop: Rect;
  readonly people: Point;
  readonly scale: number;
  readonly words: Point;
  readonly style: TextOptions;
  readonly hasScenery?: boolean;
}

export function addStreet(map: MapDrawing, area: Rect, front: Shopfront | undefined, options: BoxOptions): void {
  const { sheet, layout } = map;
  const hasShop = includes(sheet.focus, 'shop');
  const { shop, people, scale, words, style, hasScenery } = arranged(area, layout.top.exit.x);
  const isEndless = sheet.choice('street') === 'endless' || hasShop;
  const said = front && verdict(words, front, style);
  if (hasScenery && includes(sheet.focus, 'ornament'))
    sheet.backdrop('street', street(area, front?.pleased ?? 50, isEndless, said), { area });
  if (area.height <= STREET.low) addPage(sheet, shop, front?.shown);
  else addBrowser(sheet, shop, front?.shown);
  const crowd = customers(people, front?.pleased ?? 100, scale);
  sheet.add('users', faded(crowd, front?.isOutdated === true), { ...options, area: boundsOf(crowd) });
  sheet.add('users/verdict', said, { aliases: ['users'] });
  if (front && hasShop && hasScenery && area.width >= WIDE_STREET)
    addVoice(sheet, shifted(people, 0, -36 * scale), front);
}

/** `middle` is that of the shop. */
function arranged(area: Rect, middle: number): Arrangement {
  const isWide = area.width >= WIDE_STREET && area.height > STREET.low;
  const height = Math.min(area.height - 10, isWide ? 164 : 144);
  const own = isWide ? SHOP_WIDTH : 262;
  const shop = rect(middle - own / 2, bottom(area) - height - 6, own, height);
  const width = Math.min(right(area) - right(shop) - 4, 480);
  const x = right(shop) + 4 + width / 2;
  if (area.height <= STREET.low)
    return {
      shop,
      people: point(x, area.y + 19),
      scale: 0.55,
      words: point(x, area.y + 60),
      style: { width, size: SMALL },
    };
  const isTall = area.height >= STREET.tall;
  if (!isWide && !isTall)
    return {
      shop,
      people: point(x, shop.y + 40),
      scale: 1,
      words: point(x, shop.y + 108),
      style: { width, size: BODY },
    };
  const scale = clamp(width / 230, 0.9, 1.4);
  const people = point(x - 12, bottom(shop) - 33 * scale);
  const scene = { shop, people, scale, hasScenery: true };
  if (isTall)
    return {
      ...scene,
      words: point(isWide ? middle : area.x + area.width / 2, shop.y - Math.min(70, (shop.y - area.y) / 2)),
      style: { width: 400, size: HUGE },
    };
  const side = Math.min(shop.x - area.x, 480);
  return { ...scene, words: point(shop.x - side / 2 + 8, area.y + 90), style: { width: side - 28, size: HUGE } };
}

/** The customers complain while requests fail, and remember an outage for a few seconds after its end. */
function addVoice(sheet: Sheet, heads: Point, { percent, pleased, isOutdated }: Shopfront): void {
  const users = mainUsers(sheet.state.users);
  if (users === undefined) return;
  const hasWaited = users.seconds.slice(-9, -3).some((second) => second.answered === 0 && unservedOf(second) > 0);
  const isRelieved = pleased === 100 && !isOutdated && hasWaited && !isFailingNow(users);
  const complains = pleased < percent || (percent < 100 && isFailingNow(users));
  if (!isRelieved && !complains) return;
  sheet.add('voice', [
    line([shifted(heads, 14, -34), shifted(heads, 4, -2)], { stroke: pleased < 100 ? BAD : GOOD }),
    pill(shifted(heads, 8, -48), pleased < percent ? TEXT.users.misled : TEXT.users.voice(percent), {
      width: Math.min(310, 2 * (sheet.width - heads.x - 10)),
      lines: 2,
      tone: pleased < 100 ? 'bad' : 'good',
    }),
  ]);
}
