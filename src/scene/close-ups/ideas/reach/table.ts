import { isAddOn } from '../../../../model/apps/add-ons.ts';
import { knownOf, workloadsIn } from '../../../../model/apps/app-map.ts';
import { callId } from '../../../../model/apps/calls.ts';
import { doubtsOf } from '../../../../model/apps/doubts.ts';
import { otherPoliciesIn } from '../../../../model/apps/other-policies.ts';
import { idlePoliciesIn } from '../../../../model/network/network-policies.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { storeOf } from '../../../../model/objects/object-store.ts';
import { DNS, INTERNET } from '../../../../model/pictures/reach.ts';
import { paragraphOf } from '../../../../words/writing.ts';
import { BAD, CANVAS, GOOD, INK, SOFT } from '../../../kit/colours.ts';
import { centre, inset, point, rect } from '../../../kit/geometry.ts';
import { sharedPrefixOf, shortNameOf } from '../../../kit/prefix.ts';
import { doing } from '../../../kit/sheet/acts.ts';
import { button, choosing } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { appTile, tile } from '../../../kit/sheet/pods.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, TITLE, text, widestOf } from '../../../kit/sheet/type.ts';
import { includes } from '../../../kit/staging.ts';
import { connect, TRIAL } from './acts.ts';
import { addBlankCell, addCell, addKey, type Look, lookOf } from './cells.ts';
import { addHeads, LEVEL_HEADS, roomForSlanted } from './heads.ts';
import { fromInternet, openPortsOf, outsidersFor } from './outside.ts';
import {
  alikeAmong,
  type End,
  idleJobsOf,
  isBlocked,
  listed,
  type Pair,
  type Party,
  pairOf,
  wallOf,
} from './parties.ts';
import { TEXT } from './text.ts';

const LEAST_CELL = 36;
const WIDEST_CELL = 150;
/** If more Jobs have the same row, they share one. */
const MOST_ALIKE = 3;

export function drawTable(sheet: Sheet, target: Party, parties: readonly Party[]): void {
  const isNear = ({ namespace }: Party): number => Number(namespace === target.namespace);
  const senders = parties.toSorted((one, other) => isNear(other) - isNear(one));
  const hasEgress = senders.some((party) => wallOf(sheet, party, 'Egress').length > 0);
  const outsiders = outsidersFor(sheet, senders);
  // Nobody connects to a Job that has finished.
  const servers = senders.filter(({ pod }) => pod.status?.phase !== 'Succeeded' || pod === target.pod);
  const receivers: End[] = [
    ...servers,
    ...(hasEgress ? [{ key: DNS, name: 'DNS' }] : []),
    ...(hasEgress || outsiders.length > 0 ? [{ key: INTERNET, name: TEXT.internet }] : []),
  ];
  const needed = neededIn(sheet);
  const jobs = alikeAmong(sheet, [...senders.filter((one) => !servers.includes(one)), ...idleJobsOf(sheet)], (job) =>
    servers.map(({ app }) => needed.has(callId(job.app?.key ?? '', app.key))),
  );
  const folded = new Map(jobs.filter(({ length }) => length > MOST_ALIKE).map((group) => [group[0], group.length]));
  const callers: End[] = [
    ...servers,
    ...jobs.flatMap((group) => (folded.has(group[0]) ? group.slice(0, 1) : group)),
    ...outsiders.map(({ key, name }) => ({ key, name })),
  ];
  const nameOf = ({ name, namespace = target.namespace, hasTwin }: End): string =>
    namespace === target.namespace || (name.startsWith(namespace) && !hasTwin) ? name : `${name}.${namespace}`;
  const labelOf = (from: End): string =>
    folded.has(from) ? TEXT.jobsLike(folded.get(from) as number, nameOf(from)) : nameOf(from);
  // The rows have the whole names.
  const names = senders.map(nameOf);
  const prefix = sharedPrefixOf(names);
  const headOf = (to: End): string => shortNameOf(nameOf(to), prefix, names);
  const usual = sheet.by(280, 186);
  const foot = sheet.isStill && !sheet.choice('cell') ? sheet.by(62, 116) : sheet.by(116, 202);
  const wanted = Math.max(usual, widestOf(callers.map(labelOf)) + 76);
  const level = widestOf(receivers.map(headOf)) + 10;
  const isSlanted = level > Math.min(WIDEST_CELL, (sheet.width - wanted - 8) / receivers.length);
  const { top, overhang } = isSlanted ? roomForSlanted(sheet, receivers.map(headOf), LEAST_CELL) : LEVEL_HEADS;
  const cells = LEAST_CELL * receivers.length + overhang + 1;
  const before = sheet.width;
  const tall = top + 1 + LEAST_CELL * callers.length + foot;
  sheet.grow(Math.max(wanted + cells, sheet.by(1.5 * tall, 0)), tall);
  // Beads that are still on their way must not show through the table.
  sheet.add('ground', box(rect(0, 0, sheet.width, sheet.height), { fill: CANVAS }));
  // The names get only the room that the cells can spare.
  const left = Math.max(usual, Math.min(wanted, Math.max(sheet.width - cells, usual + (sheet.width - before) / 3)));
  // On a page, any column can be the last.
  const margin =
    left + cells > sheet.width + 1
      ? roomForSlanted(sheet, receivers.map(headOf), 0).overhang - LEAST_CELL / 2
      : overhang;
  const area = rect(left, top, sheet.width - left - margin, sheet.height - top - foot);
  const mostRows = Math.floor(area.height / LEAST_CELL);
  const mostColumns = Math.floor(area.width / LEAST_CELL);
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
  const width = Math.min(WIDEST_CELL, area.width / columns.length);
  const height = Math.min(88, area.height / Math.max(1, rows.length));
  if (!sheet.isNarrow && includes(sheet.focus, 'heading'))
    sheet.add(
      'question',
      text(point(8, 16), TEXT.tableQuestion, { width: 268, size: TITLE, isBold: true, align: 'start' }),
    );
  sheet.add('corner', text(point(area.x - 14, top - 16), TEXT.from, { width: 170, align: 'end', colour: SOFT }));
  addHeads(sheet, columns.map(headOf), area, width, isSlanted);
  const openPorts = openPortsOf(sheet, servers);
  const pairs = rows.flatMap((from, i) => {
    const y = area.y + (i + 0.5) * height;
    const size = Math.min(52, height - 6);
    const key = from.app?.key ?? from.key;
    const head = [
      from.app
        ? tile(point(8 + size / 2, y), size, appTile(from.app))
        : glyph(point(8 + size / 2, y), from.key === INTERNET ? GLYPHS.globe : GLYPHS.plug, 24, INK),
      text(point(size + 18, y), labelOf(from), {
        width: area.x - size - 22,
        align: 'start',
        isBold: true,
        isName: true,
      }),
    ];
    sheet.add(`from/${key}`, head, {
      label: labelOf(from),
      tooltip: labelOf(from),
      ...(from.app && { selects: { type: 'object', key } }),
    });
    return columns.flatMap((to, j) => {
      if (!from.app && !to.app) return [];
      const cell = inset(rect(area.x + j * width, area.y + i * height, width, height), 1.5);
      const id = `cell/${key}>${to.app?.key ?? to.key}`;
      // A pod always reaches itself, so the pair says something only where an app has several.
      const ruled = from === to && (from.app?.pods.length ?? 0) < 2 ? undefined : pairOf(reach, from, to);
      const pair = ruled && to.pod && key === INTERNET ? fromInternet(sheet, ruled, to.pod, to.name) : ruled;
      if (pair === undefined) {
        addBlankCell(sheet, id, cell);
        return [];
      }
      const isCalled = needed.has(callId(key, to.app?.key ?? ''));
      const look = lookOf(
        pair,
        isCalled || to.key === DNS,
        to.key === INTERNET || pair.passage.open.every((port) => openPorts.get(to.key)?.includes(port)),
      );
      const hasArrow = isCalled && (look === 'open' || look === 'allowed');
      addCell(sheet, id, cell, pair, look, hasArrow);
      return { id, from, to, pair, look, hasArrow };
    });
  });
  const chosen = pairs.find(({ id }) => id === sheet.choice('cell'));
  const looks = pairs.flatMap(({ look, hasArrow }): Look[] => (hasArrow ? [look, 'called'] : [look]));
  if (chosen === undefined) addKey(sheet, looks, area.y + rows.length * height + 3);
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
  const unguarded = servers.filter((party) => wallOf(sheet, party, 'Ingress').length === 0);
  const isFree =
    unguarded.length === servers.length &&
    !hasEgress &&
    !pairs.some(({ pair }) => pair.passage.egress.policies.length > 0);
  const own = servers.filter(({ namespace, app }) => namespace === target.namespace || !isAddOn(app.object));
  const open = own.filter((one) => unguarded.includes(one) || openPorts.get(one.key)?.length);
  const broken = pairs.filter(({ look }) => look === 'broken').length;
  const idle = idlePoliciesIn(storeOf(sheet.state), target.namespace).map(({ metadata }) => metadata.name);
  const unread = otherPoliciesIn(storeOf(sheet.state));
  const remarks = [
    ...(broken > 0 ? [TEXT.restBroken(broken)] : []),
    ...(unread.length > 0 ? [TEXT.restUnread(listed(unread))] : []),
    ...(idle.length > 0 ? [TEXT.restIdle(listed(idle), idle.length)] : []),
  ];
  const hint = sheet.isStill ? (isFree ? TEXT.restFree : TEXT.bothSides) : TEXT.tryCell;
  sheet.say(
    isFree ? TEXT.leadFree : TEXT.leadTable(open.length, own.length),
    chosen?.pair.why ?? (paragraphOf(remarks) || hint),
  );
}

/** The pairs of workloads between which the reader's own app is configured to call. */
function neededIn({ state, focus }: Sheet): ReadonlySet<string> {
  const store = storeOf(state);
  const known = knownOf(store, includes(focus, 'extras') ? workloadsIn(store) : []);
  const { doubtful, likely } = doubtsOf(known);
  const calls = known.calls.filter(
    ({ from, service }) => ![doubtful, likely].some((some) => some.has(callId(from, service))),
  );
  return new Set(
    calls.flatMap(({ from, service }) => known.behind.get(service)?.map((to) => callId(from, keyIn(to))) ?? []),
  );
}

function addReason(sheet: Sheet, from: End, to: End, pair: Pair, y: number): void {
  const style = { width: sheet.width - 20, size: BODY, lines: sheet.by(2, 4), isBold: true, isName: true };
  sheet.add(
    'why',
    text(point(sheet.width / 2, y), pair.why, {
      ...style,
      colour: isBlocked(pair) ? BAD : pair.verdict === 'open' ? INK : GOOD,
    }),
  );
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
