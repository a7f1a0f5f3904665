import { knownOf, workloadsIn } from '../../../model/app-map.ts';
import { callId } from '../../../model/calls.ts';
import { doubtsOf } from '../../../model/guessed-calls.ts';
import { idlePoliciesIn } from '../../../model/network-policies.ts';
import { storeOf } from '../../../model/object-store.ts';
import { otherPoliciesIn } from '../../../model/other-policies.ts';
import { DNS, INTERNET } from '../../../model/pictures/reach.ts';
import { keyOfObject } from '../../apps.ts';
import { BAD, CANVAS, GOOD, INK, INVERSE, SOFT, WARN } from '../../colours.ts';
import { centre, inset, point, type Rect, rect } from '../../geometry.ts';
import { sharedPrefixOf } from '../../prefix.ts';
import { doing } from '../kit/acts.ts';
import { GOOD_SURFACE, TRAY, WARN_SURFACE } from '../kit/colours.ts';
import { button, choosing, note } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { box, glyph, shifted } from '../kit/marks.ts';
import { appTile, tile } from '../kit/pods.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, TITLE, text, widestOf } from '../kit/type.ts';
import { connect, TRIAL } from './acts.ts';
import { fromInternet, outsidersFor } from './outside.ts';
import { type End, isBlocked, listed, type Pair, type Party, pairOf, wallOf } from './parties.ts';
import { TEXT } from './text.ts';

const LEAST_CELL = 36;

export function drawTable(sheet: Sheet, target: Party, parties: readonly Party[]): void {
  const isNear = ({ namespace }: Party): number => Number(namespace === target.namespace);
  const senders = parties.toSorted((one, other) => isNear(other) - isNear(one));
  const hasEgress = senders.some((party) => wallOf(sheet, party, 'Egress').length > 0);
  const receivers: End[] = [
    ...senders,
    ...(hasEgress
      ? [
          { key: DNS, name: 'DNS' },
          { key: INTERNET, name: TEXT.internet },
        ]
      : []),
  ];
  const outsiders = outsidersFor(sheet, senders);
  const callers: End[] = [...senders, ...outsiders.map(({ key, name }) => ({ key, name }))];
  const nameOf = ({ name, namespace = target.namespace }: End): string =>
    namespace === target.namespace ? name : `${name}.${namespace}`;
  const [usual, foot] = [sheet.by(280, 186), sheet.isStill && !sheet.choice('cell') ? 8 : sheet.by(116, 202)];
  const heads = Math.max(usual, widestOf(callers.map((one) => `${senders.length} ${nameOf(one)}`)) + 80);
  const [before, cells] = [sheet.width, LEAST_CELL * receivers.length + 9];
  sheet.grow(heads + cells, 63 + LEAST_CELL * callers.length + foot);
  // Beads that are still on their way must not show through the table.
  sheet.add('ground', box(rect(0, 0, sheet.width, sheet.height), { fill: CANVAS }));
  // The names get only the room that the cells can spare.
  const left = Math.max(usual, Math.min(heads, Math.max(sheet.width - cells, usual + (sheet.width - before) / 3)));
  const area = rect(left, 62, sheet.width - left - sheet.by(8, 4), sheet.height - 62 - foot);
  const [mostRows, mostColumns] = [Math.floor(area.height / LEAST_CELL), Math.floor(area.width / LEAST_CELL)];
  const across = Math.ceil(receivers.length / mostColumns);
  const pages = Math.max(1, Math.ceil(callers.length / mostRows) * across);
  const page = Number(sheet.choice('page') ?? 0) % pages;
  const rows = callers.slice(Math.floor(page / across) * mostRows).slice(0, mostRows);
  const columns = receivers.slice((page % across) * mostColumns).slice(0, mostColumns);
  const reach = sheet.ask('reach', {
    from: rows.flatMap(({ key, app }) => (app ? key : [])),
    outsiders,
    to: [...new Set([...columns.map(({ key }) => key), DNS])],
  });
  const [width, height] = [
    Math.min(150, area.width / columns.length),
    Math.min(88, area.height / Math.max(1, rows.length)),
  ];
  const numberOf = width < 96 ? (one: End): number => receivers.indexOf(one) + 1 : undefined;
  if (!sheet.isNarrow && !sheet.focus.guided)
    sheet.add(
      'question',
      text(point(8, 16), TEXT.tableQuestion, { width: 268, size: TITLE, isBold: true, align: 'start' }),
    );
  sheet.add('corner', text(point(area.x - 14, 46), TEXT.from, { width: 170, align: 'end', colour: SOFT }));
  // The rows have the whole names.
  const prefix = sharedPrefixOf(senders.map(nameOf));
  for (const [j, to] of columns.entries())
    addColumnHead(sheet, to, nameOf(to), prefix, rect(area.x + j * width, 8, width, 50), numberOf?.(to));
  const needed = neededIn(sheet);
  const pairs = rows.flatMap((from, i) => {
    const y = area.y + (i + 0.5) * height;
    const size = Math.min(52, height - 6);
    const words = numberOf === undefined || !from.app ? nameOf(from) : `${numberOf(from)} ${nameOf(from)}`;
    const key = from.app?.key ?? from.key;
    const head = [
      from.app
        ? tile(point(8 + size / 2, y), size, appTile(from.app))
        : glyph(point(8 + size / 2, y), from.key === INTERNET ? GLYPHS.globe : GLYPHS.plug, 24, INK),
      text(point(size + 18, y), words, { width: area.x - size - 22, align: 'start', isBold: true, isName: true }),
    ];
    sheet.add(`from/${key}`, head, {
      label: nameOf(from),
      tooltip: nameOf(from),
      ...(from.app && { selects: { type: 'object', key } }),
    });
    return columns.flatMap((to, j) => {
      if (!from.app && !to.app) return [];
      const cell = inset(rect(area.x + j * width, area.y + i * height, width, height), 1.5);
      const id = `cell/${key}>${to.app?.key ?? to.key}`;
      // A pod always reaches itself, so the pair says something only where an app has several.
      const ruled = from === to && (from.app?.pods.length ?? 0) < 2 ? undefined : pairOf(reach, from, to);
      const pair = ruled && to.pod && key === INTERNET ? fromInternet(sheet, ruled, to.pod, to.name) : ruled;
      const isCalled = from.app !== undefined && needed?.has(callId(key, to.app?.key ?? ''));
      addCell(sheet, id, cell, pair, to.key === DNS ? undefined : isCalled);
      return pair === undefined ? [] : { id, from, to, pair, isCalled };
    });
  });
  const chosen = pairs.find(({ id }) => id === sheet.choice('cell'));
  if (chosen === undefined)
    note(sheet, 'cell', point(area.x + width / 2, area.y + rows.length * height + 2), TEXT.tryCell, {
      side: 'below',
      width: 320,
    });
  else addReason(sheet, chosen.from, chosen.to, chosen.pair, sheet.height - sheet.by(86, 154));
  if (pages > 1)
    button(
      sheet,
      'page',
      point(sheet.by(290, sheet.width - 10), sheet.height - 29),
      TEXT.page(page + 1, pages),
      choosing('page', `${page + 1}`),
      { align: sheet.by('start', 'end') },
    );
  const allowed = pairs.filter(({ pair }) => pair.passage.open.length > 0);
  const partial = allowed.filter(({ pair }) => isBlocked(pair) || pair.verdict === 'partly').length;
  const isFree = senders.every((party) => wallOf(sheet, party, 'Ingress').length === 0) && !hasEgress;
  const idle = idlePoliciesIn(storeOf(sheet.state), target.namespace).map(({ metadata }) => metadata.name);
  const called = allowed.filter(({ isCalled, pair }) => isCalled && pair.verdict !== 'partly' && !isBlocked(pair));
  const unread = otherPoliciesIn(storeOf(sheet.state));
  const remarks = [
    ...(unread.length > 0 ? [TEXT.restUnread(listed(unread))] : []),
    ...(called.length > 0 ? [TEXT.restCalled(called.length)] : []),
    ...(idle.length > 0 ? [TEXT.restIdle(listed(idle), idle.length)] : []),
  ];
  const rest = chosen?.pair.why ?? (remarks.join(' ') || undefined);
  if (isFree) sheet.say(TEXT.leadFree, rest ?? TEXT.restFree);
  else
    sheet.say(
      `${TEXT.leadTable(allowed.length, pairs.length)}${partial > 0 ? ` ${TEXT.partly(partial)}` : ''}`,
      rest ?? TEXT.bothSides,
    );
}

/** The pairs of workloads between which the reader's own app is configured to call. Undefined if no call is known. */
function neededIn({ state, focus }: Sheet): ReadonlySet<string> | undefined {
  const store = storeOf(state);
  const known = knownOf(store, focus.guided ? [] : workloadsIn(store));
  const { doubtful, likely } = doubtsOf(known);
  const calls = known.calls.filter(
    ({ from, service }) => ![doubtful, likely].some((some) => some.has(callId(from, service))),
  );
  if (calls.length === 0) return undefined;
  return new Set(
    calls.flatMap(({ from, service }) => known.behind.get(service)?.map((to) => callId(from, keyOfObject(to))) ?? []),
  );
}

function addColumnHead(
  sheet: Sheet,
  to: End,
  name: string,
  prefix: string,
  area: Rect,
  number: number | undefined,
): void {
  const sign = to.app === undefined && glyph(centre(area), to.key === DNS ? GLYPHS.search : GLYPHS.globe, 24, INK);
  const short = name.startsWith(prefix) ? name.slice(prefix.length) : name;
  const words = text(centre(area), `${number ?? short}`, { width: area.width - 4, isBold: true, isName: true });
  sheet.add(`to/${to.app?.key ?? to.key}`, number !== undefined && sign ? sign : words, { label: name, tooltip: name });
}

/** A denial is red only where the connection may be needed, and a call that the app is known to make stands out. */
function addCell(sheet: Sheet, id: string, area: Rect, pair: Pair | undefined, isCalled: boolean | undefined): void {
  const mayBeNeeded = isCalled ?? true;
  const size = Math.min(34, area.height - 10, area.width - 10);
  const isClosed = pair?.passage.open.length === 0;
  const isPartial = pair !== undefined && (isBlocked(pair) || pair.verdict === 'partly');
  const [fill, ink, sign] = isClosed
    ? [mayBeNeeded ? BAD : TRAY, mayBeNeeded ? INVERSE : SOFT, GLYPHS.x]
    : isPartial
      ? [WARN_SURFACE, WARN, GLYPHS.minus]
      : isCalled
        ? [GOOD, INVERSE, GLYPHS.arrowRight]
        : [GOOD_SURFACE, GOOD, GLYPHS.check];
  const [port, ...others] = pair?.verdict === 'partly' ? pair.passage.open : [];
  const ports = `:${port}${others.length > 0 ? '+' : ''}`;
  const showsPorts = port !== undefined && widestOf([ports]) + 16 <= area.width;
  const isChosen = sheet.choice('cell') === id;
  const drawing = [
    box(inset(area, 1.5), {
      radius: 9,
      fill: pair === undefined ? TRAY : fill,
      ...(isChosen && { stroke: INK, strokeWidth: 4 }),
    }),
    showsPorts
      ? text(centre(area), ports, { width: area.width, colour: ink, isBold: true })
      : pair !== undefined && glyph(centre(area), sign, size, ink, 3),
  ];
  sheet.add(id, drawing, { area, ...(pair && { label: pair.why, tooltip: pair.why, action: choosing('cell', id) }) });
}

function addReason(sheet: Sheet, from: End, to: End, pair: Pair, y: number): void {
  const style = { width: sheet.width - 20, size: BODY, lines: sheet.by(2, 4), isBold: true, isName: true };
  sheet.add('why', text(point(sheet.width / 2, y), pair.why, { ...style, colour: isBlocked(pair) ? BAD : GOOD }));
  if (to.pod?.status?.podIP === undefined || from.pod?.status?.podIP === undefined) return;
  const area = button(
    sheet,
    'try',
    point(sheet.width - 10, sheet.height - sheet.by(29, 80)),
    TEXT.tryIt,
    doing(connect(sheet, from as Party, to as Party, pair.passage)),
    { align: 'end', isPrimary: true },
  );
  const [last] = sheet.ask('requests', { users: TRIAL, most: 1 }) ?? [];
  if (last?.sender === from.key && (last.pod === undefined || sheet.apps.of(last.pod) === to.app))
    sheet.add(
      'tried',
      text(shifted(centre(area), -area.width / 2 - 12), TEXT.tried(last.end === 'answered'), {
        width: 330,
        align: 'end',
        colour: SOFT,
      }),
    );
}
