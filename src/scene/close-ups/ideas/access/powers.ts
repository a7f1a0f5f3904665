/** A row for each ServiceAccount, with its workloads and its dangerous permissions. */
import { splitKey } from '../../../../model/objects/keys.ts';
import { BAD, INK, INVERSE, OUTLINE, SOFT, WARN } from '../../../kit/colours.ts';
import { bottom, point, rect } from '../../../kit/geometry.ts';
import { TRAY, WARN_SURFACE } from '../../../kit/sheet/colours.ts';
import { button, choosing } from '../../../kit/sheet/controls.ts';
import { boundsOf, box, type Drawing } from '../../../kit/sheet/marks.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { TITLE, text, widestOf } from '../../../kit/sheet/type.ts';
import { type Account, accountsIn, someOf } from './accounts.ts';
import { TEXT } from './text.ts';

const TOP = 80;
const FOOT = 64;
const SENTENCE = 560;
const PAINTS = { wide: [BAD, INVERSE], local: [WARN_SURFACE, WARN], none: [TRAY, SOFT] } as const;
const FLOWING = { align: 'start', grows: 'down', isName: true } as const;

/** The widths of the first two columns. On a narrow sheet, the columns stand below each other. */
interface Columns {
  readonly names: number;
  readonly places: number;
}

const usersOf = ({ workloads }: Account): string =>
  workloads.length > 0 ? TEXT.usedBy(someOf(workloads, 7)) : TEXT.unused;

function rowOf(sheet: Sheet, account: Account, { names, places }: Columns, top: number): Drawing {
  const width = sheet.by(names, sheet.width) - 24;
  const head = [
    text(point(12, top + 19), account.name, { ...FLOWING, width, isBold: true }),
    text(point(12, top + 43), usersOf(account), { ...FLOWING, width, lines: 9, colour: SOFT }),
  ];
  let y = sheet.by(top + 14, bottom(boundsOf(head)) + 6);
  const grants = account.grants.map(({ danger, where, what, through }) => {
    const [fill, colour] = PAINTS[danger];
    const x = sheet.by(names, 12);
    const at = sheet.by(point(x + places + 16, y + 16), point(x, y + 48));
    const drawing = [
      box(rect(x, y, places, 32), { radius: 9, fill }),
      text(point(x + places / 2, y + 16), where, { width: places - 16, colour, isBold: true, isName: true }),
      text(at, what, { ...FLOWING, width: sheet.width - at.x - 12, lines: 9, colour: danger === 'none' ? SOFT : INK }),
    ];
    const roles =
      through !== undefined &&
      text(point(at.x, bottom(boundsOf(drawing)) + 13), TEXT.through(through), {
        ...FLOWING,
        width: sheet.width - at.x - 12,
        lines: 4,
        colour: SOFT,
      });
    y = bottom(boundsOf([drawing, roles])) + 6;
    return [drawing, roles];
  });
  return [box(rect(8, top, sheet.width - 16, 1), { fill: OUTLINE }), head, grants];
}

export function drawPowers(sheet: Sheet, namespace: string): void {
  const known = accountsIn(sheet, namespace);
  const accounts = known ?? [];
  const homes = new Set([namespace, ...accounts.map(({ key }) => splitKey(key).namespace)]).size;
  const names =
    Math.max(widestOf(accounts.map(({ name }) => name)), Math.min(380, widestOf(accounts.map(usersOf))), 180) + 28;
  const places =
    widestOf([TEXT.places.cluster, ...accounts.flatMap(({ grants }) => grants.map(({ where }) => where))]) + 24;
  sheet.grow(sheet.by(Math.max(names + places + SENTENCE, Math.min(1400, 130 * accounts.length)), 0), 0);
  const columns = {
    names: Math.min(names, sheet.width * 0.4),
    places: Math.min(places, sheet.width * sheet.by(0.27, 0.9)),
  };
  const rows = accounts.map((account) => ({
    account,
    height: Math.ceil(boundsOf(rowOf(sheet, account, columns, 0)).height) + 7,
  }));
  sheet.grow(
    0,
    rows.reduce((sum, { height }) => sum + height, TOP + FOOT),
  );
  let pages = 1;
  let y = TOP;
  const placed = rows.map(({ account, height }) => {
    if (y > TOP && y + height > sheet.height - FOOT) [pages, y] = [pages + 1, TOP];
    y += height;
    return { account, page: pages - 1, area: rect(4, y - height, sheet.width - 8, height) };
  });
  const page = Number(sheet.choice('page') ?? 0) % pages;
  sheet.add(
    'question',
    text(point(12, 20), homes > 1 ? TEXT.powersAcross(homes) : TEXT.powersQuestion(namespace), {
      ...FLOWING,
      width: sheet.width - 24,
      size: TITLE,
      isBold: true,
    }),
  );
  const head = (x: number, words: string): Drawing =>
    text(point(x, TOP - 18), words, { ...FLOWING, width: 440, colour: SOFT });
  sheet.add('heads', [head(12, TEXT.kinds.ServiceAccount), !sheet.isNarrow && head(columns.names, TEXT.dangers)]);
  for (const { account, area } of placed.filter((one) => one.page === page))
    sheet.add(`row/${account.key}`, rowOf(sheet, account, columns, area.y), {
      area,
      label: [account.name, usersOf(account), ...account.grants.map(({ where, what }) => `${where}: ${what}`)].join(
        '; ',
      ),
      action: choosing('mode', `one ${account.key}`),
    });
  if (pages > 1)
    button(
      sheet,
      'page',
      point(sheet.width - 8, sheet.height - 29),
      TEXT.page(page + 1, pages),
      choosing('page', `${page + 1}`),
      { align: 'end', label: TEXT.nextPage },
    );
  const hint = sheet.isStill ? TEXT.restPowers : TEXT.tryAccount;
  const risky = accounts.filter(({ isRisky }) => isRisky).length;
  if (known === undefined) sheet.say(TEXT.leadIdle);
  else
    sheet.say(
      TEXT.leadPowers(risky, accounts.length),
      accounts.some(({ isPrivileged }) => isPrivileged) ? TEXT.restPrivileged : hint,
    );
}
