/** Objects are not machines, so they stand in lists outside both frames. What does not fit is on further pages. */
import type { App } from '../../../kit/apps.ts';
import type { Context } from '../../../kit/cards/context.ts';
import { BAD, FAINT, hueOf, INK, LINE, SOFT, SURFACE } from '../../../kit/colours.ts';
import { ground, rule } from '../../../kit/drawing/boxes.ts';
import type { IconName } from '../../../kit/drawing/icons.ts';
import {
  centred,
  code,
  either,
  group,
  type Item,
  type Items,
  icon,
  optional,
  pod,
  row,
  SMALL,
  space,
  text,
  title,
  versionTag,
} from '../../../kit/drawing/row.ts';
import { type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Box, Mark } from '../../../kit/scene.ts';
import { TEXT } from '../../../kit/text.ts';
import { type Entry, entriesOf } from './entries.ts';

/** One line of the sidebar, which can be drawn at any level. */
interface Line {
  readonly height: number;
  /** The entries that it shows. */
  readonly keys?: readonly string[];
  draw(area: Rect): Box[];
}

const HEADINGS: Readonly<Record<Entry['list'], readonly [IconName, string, string]>> = {
  workloads: ['workload', TEXT.lists.workloads, TEXT.lists.readyHeading],
  services: ['service', TEXT.lists.services, TEXT.lists.endpointsHeading],
  others: ['object', TEXT.lists.others, ''],
};

const PAGER = 24;

/** The lists in a column. When room is short they say less, then a Service shares its workload's line, then they page. */
export function listColumn(context: Context, area: Rect): Box[] {
  const entries = entriesOf(context);
  const heightOf = (lines: readonly Line[]): number => lines.reduce((sum, { height }) => sum + height, 0);
  const tries = [
    () => linesOf(context, entries, 28, false),
    () => linesOf(context, entries, 22, false),
    () => linesOf(context, entries, 24, true),
  ];
  let lines: Line[] = [];
  for (const attempt of [...tries, () => linesOf(context, entries, 20, true)]) {
    lines = attempt();
    if (heightOf(lines) <= area.height) break;
  }
  const pages = heightOf(lines) <= area.height ? [lines] : paged(lines, ({ height }) => height, area.height - PAGER);
  const page = pageOf(
    context,
    pages.map((one) => one.flatMap(({ keys = [] }) => keys)),
  );
  let { y } = area;
  const boxes = (pages[page] ?? []).flatMap((line) => {
    y += line.height;
    return line.height > area.height ? [] : line.draw(rect(area.x, y - line.height, area.width, line.height));
  });
  if (pages.length === 1 || area.height < PAGER) return boxes;
  return [
    ...boxes,
    pager(
      rect(area.x, area.y + area.height - PAGER, area.width, PAGER),
      page,
      pages.length,
      TEXT.lists.page(page + 1, pages.length),
    ),
  ];
}

/** The lists as chips in one line, where there is no room for a column. */
export function listStrip(context: Context, area: Rect): Box[] {
  const entries = entriesOf(context);
  const itemsOf = (entry: Entry): Items => [
    entry.list === 'services' ? icon('service', hueOf('kube-proxy'), 14) : mark(entry),
    entry.namespace !== 'default' && optional(2, text(`${entry.namespace} /`, { size: SMALL })),
    text(entry.name, { size: SMALL, colour: INK, isBold: true, isName: true }),
    optional(1, text(entry.summary.short, { size: SMALL, colour: entry.summary.isBad ? BAD : FAINT })),
  ];
  const widthOf = (entry: Entry): number => Math.min(area.width - 64, group(itemsOf(entry), 5).width + 16) + 6;
  const fits = entries.reduce((sum, entry) => sum + widthOf(entry), 0) <= area.width + 6;
  const pages = fits ? [entries] : paged(entries, widthOf, area.width - 52);
  const page = pageOf(
    context,
    pages.map((one) => one.map(({ key }) => key)),
  );
  let { x } = area;
  const boxes = (pages[page] ?? []).map((entry) => {
    const chip = rect(x, area.y, widthOf(entry) - 6, area.height);
    x += widthOf(entry);
    const paint = { fill: SURFACE, stroke: context.roles.concerns(entry.key) ? INK : LINE };
    return entryBox(context, entry, chip, [
      ground(chip, 8, paint),
      ...row(8, chip.width - 8, chip.height / 2, itemsOf(entry), [], 5),
    ]);
  });
  return fits
    ? boxes
    : [
        ...boxes,
        pager(rect(right(area) - 52, area.y, 52, area.height), page, pages.length, `${page + 1}/${pages.length}`),
      ];
}

function paged<T>(all: readonly T[], sizeOf: (one: T) => number, room: number): T[][] {
  const pages: T[][] = [];
  let used = Number.POSITIVE_INFINITY;
  for (const one of all) {
    used += sizeOf(one);
    if (used <= room) pages.at(-1)?.push(one);
    else used = pages.push([one]) && sizeOf(one);
  }
  return pages;
}

/** The page that the reader has turned to, or else the one with the open workload. */
function pageOf({ focus, app }: Context, pages: readonly (readonly string[])[]): number {
  const chosen = focus.choices?.page;
  if (chosen !== undefined) return Number(chosen) % pages.length;
  return Math.max(
    0,
    pages.findIndex((keys) => keys.includes(app?.key ?? '')),
  );
}

function pager(area: Rect, page: number, count: number, words: string): Box {
  const marks = row(
    4,
    area.width - 2,
    area.height / 2,
    [],
    [text(words, { size: SMALL, colour: SOFT }), optional(1, icon('next', SOFT, 12))],
    2,
  );
  const action = { do: 'choose', name: 'page', value: `${(page + 1) % count}` } as const;
  return { id: 'lists/pager', layer: 'control', ...area, marks, action, label: TEXT.lists.nextPage(page + 1, count) };
}

function linesOf(context: Context, entries: readonly Entry[], pitch: number, isMerged: boolean): Line[] {
  const { shows, focus, showsSystem, apps } = context;
  const merged = new Map<App | undefined, Entry>();
  for (const entry of entries)
    if (isMerged && shows('workloads') && entry.list === 'services' && entry.app && !merged.has(entry.app))
      merged.set(entry.app, entry);
  const lines = (['workloads', 'services', 'others'] as const).flatMap((list): Line[] => {
    const own = entries.filter((entry) => entry.list === list && merged.get(entry.app) !== entry);
    const isAlways = list !== 'others' && shows(list) && !isMerged;
    if (own.length === 0 && !isAlways) return [];
    const name = list === 'workloads' && merged.size > 0 ? TEXT.lists.both : HEADINGS[list][1];
    const rows = own.flatMap((entry, i) => [
      ...(entry.namespace === (own[i - 1]?.namespace ?? 'default')
        ? []
        : [note(`${list}/${i}`, TEXT.lists.namespace(entry.namespace), 20, 0)]),
      entryLine(context, entry, pitch, list === 'workloads' ? merged.get(entry.app) : undefined, merged.size > 0),
      ...details(context, entry, pitch, isMerged),
    ]);
    return [heading(list, name, pitch), ...(own.length === 0 ? [note(list, TEXT.lists.none, pitch, 26)] : rows)];
  });
  if (focus.only !== undefined || !shows('services') || (showsSystem && focus.choices?.system !== 'shown'))
    return lines;
  const count = apps.all.reduce((sum, { isSystem, pods }) => sum + (isSystem ? pods.length : 0), 0);
  const label = showsSystem ? TEXT.lists.hideSystem : TEXT.lists.system(count);
  const action = { do: 'choose', name: 'system', value: showsSystem ? 'hidden' : 'shown' } as const;
  const draw = (area: Rect): Box[] => {
    const marks = row(
      0,
      area.width,
      area.height / 2,
      [text(label, { size: SMALL })],
      [icon(showsSystem ? 'up' : 'down', FAINT, 13)],
    );
    return [{ id: 'lists/system', layer: 'control', ...area, marks, label, action }];
  };
  return [...lines, { height: Math.max(24, pitch), draw }];
}

function heading(list: Entry['list'], name: string, pitch: number): Line {
  const [sign, , unit] = HEADINGS[list];
  const height = pitch >= 28 ? 46 : 30;
  const items = [
    optional(2, icon(sign, list === 'services' ? hueOf('kube-proxy') : SOFT, 17)),
    title(name, pitch >= 28 ? 14 : 13),
  ];
  const draw = (area: Rect): Box[] => {
    const marks = [
      ...row(0, area.width, height - 17, items, [unit && optional(3, text(unit, { size: SMALL }))], 8),
      rule(0, area.width, height - 4),
    ];
    return [{ id: `lists/${list}`, layer: 'frame', ...area, marks }];
  };
  return { height, draw };
}

function plainLine(id: string, height: number, indent: number, left: Items, end: Items = []): Line {
  return {
    height,
    draw: (area) => [
      { id: `lists/${id}`, layer: 'frame', ...area, marks: row(indent, area.width, height / 2, left, end) },
    ],
  };
}

const note = (id: string, words: string, height: number, indent: number): Line =>
  plainLine(`note/${id}`, height, indent, [text(words, { size: SMALL })]);

const mark = ({ colour, list }: Entry): Item =>
  colour === undefined ? icon(list === 'services' ? 'service' : 'object', FAINT, 14) : pod({ colour }, 14);

function entryBox({ roles }: Context, { key, label }: Entry, area: Rect, marks: readonly Mark[]): Box {
  // A pod without a workload is drawn on its node too.
  return {
    id: key.startsWith('Pod/') ? `lists/${key}` : key,
    layer: 'item',
    ...area,
    marks,
    label,
    tooltip: label,
    selects: { type: 'object', key },
    isActive: roles.concerns(key),
  };
}

const SERVICE_WIDTH = 24;

function entryLine(
  context: Context,
  entry: Entry,
  height: number,
  service: Entry | undefined,
  isMerged: boolean,
): Line {
  const { key, name, kinds, summary } = entry;
  const size = height >= 28 ? 14 : height >= 22 ? 13 : SMALL;
  const isOpen = key === context.app?.key || key === context.service;
  const [kind, ...shorter] = kinds.map((one) => text(one, { size: Math.min(size, 13) })) as [Item, ...Item[]];
  const left = [
    mark(entry),
    text(name, { size, colour: INK, isBold: size > SMALL, isName: true }),
    optional(entry.list === 'others' ? 1 : 2, kind, ...shorter),
  ];
  const says = text(summary.short, {
    size: Math.min(size, 13),
    colour: summary.isBad ? BAD : isOpen ? INK : FAINT,
    isBold: summary.isBad,
  });
  const draw = (line: Rect): Box[] => {
    const area = {
      ...line,
      x: line.x - 4,
      width: line.width + 8 - (isMerged && entry.list === 'workloads' ? SERVICE_WIDTH : 0),
    };
    const outline = context.roles.concerns(key) ? [ground(area, 6, { fill: SURFACE, stroke: INK })] : [];
    const own = entryBox(context, entry, area, [...outline, ...row(6, area.width - 4, height / 2, left, [says], 7)]);
    if (service === undefined) return [own];
    const port = rect(right(area), area.y, SERVICE_WIDTH, height);
    const around =
      context.service === service.key ? [ground(port, 6, { fill: SURFACE, stroke: hueOf('kube-proxy') })] : [];
    return [
      own,
      entryBox(context, service, port, [
        ...around,
        ...centred(0, port.width, height / 2, [icon('service', hueOf('kube-proxy'), 15)]),
      ]),
    ];
  };
  return { height, draw, keys: [key] };
}

const MOST_SHAPES = 12;

/** The open workload shows its pods by revision, and the open Service its address. */
function details(
  context: Context,
  { key, app, list, addresses = [], summary }: Entry,
  pitch: number,
  isMerged: boolean,
): Line[] {
  const { apps, hasControls } = context;
  if (list === 'services') {
    const shown = key === context.service && !isMerged ? addresses : [];
    return shown.map((address, i) =>
      plainLine(`address/${i}`, 20, 23, [code(address, { size: SMALL, colour: FAINT, isName: false })]),
    );
  }
  if (app === undefined || app !== context.app || app.object.kind === 'Pod') return [];
  const shapes = ({ pods, leaving }: Pick<App, 'pods' | 'leaving'>, rank: number): Item => {
    const isCounted = pods.length > MOST_SHAPES && leaving > 0;
    const staying = text(TEXT.pods(pods.length - (isCounted ? leaving : 0)), { size: SMALL });
    const count = isCounted
      ? either(
          rank,
          text(`${TEXT.count(pods.length - leaving)} + ${TEXT.terminating(leaving)}`, { size: SMALL }),
          staying,
        )
      : staying;
    const at = (size: number): Item =>
      group(
        pods.map((one) => pod(apps.styleOf(one), size)),
        size > 12 ? 4 : 2,
      );
    return pods.length > MOST_SHAPES || pods.length === 0 ? count : optional(rank, at(18), at(12), count);
  };
  const height = Math.max(24, pitch - 2);
  const revisions = app.revisions
    .slice(0, 3)
    .map(({ tag, isOld, ...own }, i) =>
      plainLine(
        `revision/${i}`,
        height,
        23,
        [versionTag(tag, isOld), optional(2, text(isOld ? TEXT.lists.old : TEXT.lists.new))],
        [shapes(own, 1)],
      ),
    );
  if (revisions.length > 0) return revisions;
  const { replicas } = summary;
  const canScale = hasControls && replicas !== undefined;
  const line = plainLine('replicas', height, 23, [shapes(app, 1)], [canScale && space(72)]);
  const draw = (area: Rect): Box[] => {
    if (!canScale) return line.draw(area);
    const steps = replicas > 0 ? ([-1, 1] as const) : ([1] as const);
    const buttons = steps.map((by): Box => {
      const place = rect(right(area) - (by < 0 ? 68 : 32), area.y, 32, 24);
      const label = (by < 0 ? TEXT.lists.scaleDown : TEXT.lists.scaleUp)(app.object.metadata.name);
      const sign = centred(0, place.width, 12, [icon(by < 0 ? 'minus' : 'plus', INK, 15)]);
      return {
        id: `scale/${by}/${key}`,
        layer: 'control',
        ...place,
        label,
        tooltip: label,
        marks: [ground(place, 6, { fill: SURFACE, stroke: LINE }), ...sign],
        action: { do: 'scale', key, replicas, by },
      };
    });
    return [...line.draw(area), ...buttons];
  };
  return [{ height, draw }];
}
