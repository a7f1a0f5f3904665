/** The figures of a control that have a row for each node. */

import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { cpuMillis } from '../../../model/api/quantity.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { requestsOf } from '../../../model/pods/resource-requests.ts';
import type { SchedulingDecision } from '../../../model/views/scheduler.ts';
import { glyphFor } from '../../../scene/kit/app-glyphs.ts';
import {
  APP_COLOURS,
  BAD,
  BAD_SURFACE,
  GOOD,
  INK,
  ON_APP,
  SOFT,
  SURFACE,
  SYSTEM_COLOUR,
} from '../../../scene/kit/colours.ts';
import { point, rect } from '../../../scene/kit/geometry.ts';
import type { Colour } from '../../../scene/kit/scene.ts';
import { scaleOf, span } from '../../../scene/kit/sheet/charts.ts';
import { TRAY } from '../../../scene/kit/sheet/colours.ts';
import { box } from '../../../scene/kit/sheet/marks.ts';
import { shortPodName, TILE_STATES, tile } from '../../../scene/kit/sheet/pods.ts';
import { pill, selected } from '../../../scene/kit/sheet/shapes.ts';
import { text } from '../../../scene/kit/sheet/type.ts';
import type { Trial } from '../../format/calls.ts';
import type { Heading, Rows } from './rows.ts';
import { TEXT } from './text.ts';

const APP = APP_COLOURS[0] as Colour;
const BAR = 32;

const cpuOf = (pod: Pod): number => requestsOf(pod).cpuMillis / 1000;
const capacityOf = ({ status }: Node): number => cpuMillis(status?.allocatable?.cpu) / 1000;

/** The CPU that each node has left, the new pod laid over it, and what the scheduler said. It has the slider's scale. */
export function drawRoom(rows: Rows, trial: Trial): void {
  const pods = trial.pods as readonly Pod[];
  const nodes = trial.nodes as readonly Node[];
  const made = pods.find(({ metadata }) => metadata.name === trial.made[0]);
  const asked = made === undefined ? 0 : cpuOf(made);
  const at = scaleOf(0, Math.max(...nodes.map(capacityOf)), 0, rows.width);
  for (const node of nodes) {
    const { name } = node.metadata;
    const others = pods.filter((pod) => pod !== made && pod.spec.nodeName === name && cpuOf(pod) > 0);
    const free = others.reduce((left, pod) => left - cpuOf(pod), capacityOf(node));
    const heading = rows.heading({
      name,
      isNode: true,
      note: TEXT.room.free(free.toFixed(1)),
      ...verdictOn(trial.decision, name),
    });
    const y = rows.y + BAR / 2;
    const isChosen = trial.decision?.node === name;
    let reserved = free;
    const tenants = others.map((pod) => {
      reserved += cpuOf(pod);
      return span(
        at(reserved - cpuOf(pod)),
        at(reserved),
        y,
        BAR,
        { fill: SYSTEM_COLOUR, stroke: SURFACE },
        pod.metadata.name,
        { colour: ON_APP },
      );
    });
    const claim = isChosen ? { fill: APP, stroke: ON_APP } : { stroke: SOFT, isDashed: true };
    rows.add(`node/${name}`, [
      heading,
      box(rect(0, rows.y, at(capacityOf(node)), BAR), { radius: 10, fill: TRAY }),
      span(0, at(Math.min(asked, free)), y, BAR, { ...claim, isSmooth: true }, isChosen ? TEXT.room.here : '', {
        colour: ON_APP,
      }),
      tenants,
      asked > free
        ? span(at(free), at(asked), y, BAR, { fill: BAD_SURFACE, stroke: BAD })
        : span(at(asked), at(free), y, BAR, {}, TEXT.room.left((free - asked).toFixed(1)), { colour: SOFT }),
    ]);
    rows.y += BAR + 4;
  }
}

function verdictOn(decision: SchedulingDecision | undefined, node: string): Pick<Heading, 'result' | 'colour'> {
  const { filter, total } = decision?.nodes.find((one) => one.node === node) ?? {};
  if (filter === undefined) return {};
  if (!filter.ok) return { result: `${TEXT.room.none}: ${filter.reasons.join(', ')}`, colour: BAD };
  const wins = decision?.node === node;
  const score = total === undefined ? TEXT.room.only : TEXT.room.score(total);
  return { result: `${score}: ${wins ? TEXT.room.wins : TEXT.room.fits}`, colour: wins ? GOOD : SOFT };
}

/** Each node with its pods. Where there is a Service, it also has their labels, and a dotted line around those that it lists. */
export function drawPods(figure: Rows, { nodes, pods, listed, made }: Trial): void {
  const own = (pods as readonly Pod[]).filter(({ metadata }) => metadata.namespace === 'default');
  figure.add(
    'total',
    figure.heading({ name: listed ? TEXT.pods.endpoints(listed.length) : TEXT.pods.count(own.length) }),
  );
  const places = [...(nodes as readonly Node[]), ...(own.some(({ spec }) => !spec.nodeName) ? [undefined] : [])];
  figure.columns(places, 300, (rows, node) => {
    const here = own.filter(({ spec }) => spec.nodeName === node?.metadata.name);
    const name = node?.metadata.name ?? TEXT.pods.unplaced;
    const range = listed ? undefined : node?.spec?.podCIDR;
    const note = here.length === 0 ? TEXT.pods.none : range;
    const heading = rows.heading({ name, isNode: node !== undefined, note });
    const top = rows.y;
    const cells = here.length === 0 ? [] : rows.cells(here.length, listed ? 300 : 200, 66);
    rows.add(`node/${name}`, [heading, here.length > 0 && box(rect(0, top, rows.width, rows.y - top), { fill: TRAY })]);
    for (const [i, { x, y, width }] of cells.entries()) {
      const { metadata, status } = here[i] as Pod;
      const key = `Pod/default/${metadata.name}`;
      const isLit = listed ? listed.includes(status?.podIP ?? '') : made.includes(metadata.name);
      const labels = Object.entries(metadata.labels ?? {}).flatMap((pair) =>
        pair[0] === 'pod-template-hash' ? [] : pair.join('='),
      );
      const style = { width: width - 72, align: 'start', isName: true } as const;
      const remark = listed ? TEXT.pods.listed : TEXT.pods.fresh;
      const name = isLit ? `${shortPodName(key)} ${remark}` : shortPodName(key);
      const state = TILE_STATES[podState(here[i] as Pod).look];
      rows.add(key, [
        isLit && listed !== undefined && selected(rect(x + 3, y + 3, width - 6, 60)),
        tile(point(x + 35, y + 33), 42, { state, colour: APP, glyph: glyphFor(metadata.name) }),
        text(point(x + 66, y + 21), name, { ...style, isBold: true, colour: isLit && listed ? SOFT : INK }),
        text(point(x + 66, y + 45), listed ? labels.join(' ') : (status?.podIP ?? ''), { ...style, colour: SOFT }),
      ]);
    }
    rows.y += 8;
  });
}

/** Where each node's rules lead, held against what the Service lists. */
export function drawRules(figure: Rows, { rules, listed = [] }: Trial): void {
  figure.columns(rules, 300, (rows, { node, isKeptUp, addresses }) => {
    const heading = rows.heading({
      name: node,
      isNode: true,
      result: isKeptUp ? TEXT.rules.runs : TEXT.rules.stopped,
      colour: isKeptUp ? SOFT : BAD,
    });
    const all = [...new Set([...addresses, ...listed])].sort();
    const chips = rows.cells(all.length, 290, 42).map(({ x, y, width }, i) => {
      const address = all[i] as string;
      const ofRule = listed.includes(address) ? 'leads' : 'gone';
      const look = addresses.includes(address) ? ofRule : 'missing';
      const paint = look === 'leads' ? { stroke: SOFT } : { isDashed: look === 'missing' };
      return pill(point(x, y + 18), `${address}: ${TEXT.rules[look]}`, {
        width: width - 6,
        align: 'start',
        tone: look === 'gone' ? 'bad' : 'plain',
        paint,
        isName: true,
      });
    });
    rows.add(`node/${node}`, [heading, chips]);
    rows.y += 4;
  });
}
