/** Several apps in a line, or around the one that all flows share, and a pipe for each flow of requests between them. */

import { DNS } from '../../../../model/pictures/reach.ts';
import { calledService } from '../../../../model/traffic/requests.ts';
import { BAD, INK, OUTLINE, SOFT, SURFACE } from '../../../kit/colours.ts';
import { centre, type Point, pathOf, point, pointAt, type Rect } from '../../../kit/geometry.ts';
import { around, arrow, box, shifted } from '../../../kit/sheet/marks.ts';
import { addPod } from '../../../kit/sheet/pods.ts';
import { cross, person, pipe, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { REQUEST, serviceOf } from '../../../kit/sheet/traffic.ts';
import { text } from '../../../kit/sheet/type.ts';
import { asFan, type Callee, type End, type Flow, inLine } from './flow-layouts.ts';
import { isBlocked, type Party, pairOf, wallOf } from './parties.ts';
import { TEXT } from './text.ts';

const MOST_APPS = 6;
const MOST_IN_FAN = 4;
const MOST_FLOWS = 8;

export function flowsOf(sheet: Sheet, parties: readonly Party[]): Flow[] {
  const partyOf = (key: string | undefined): Party | undefined => parties.find(({ app }) => app === sheet.apps.of(key));
  const podless = sheet.apps.all.flatMap((app): Callee[] => {
    const { name, namespace = '' } = app.object.metadata;
    return app.sample.length === 0 ? [{ app, key: app.key, name, namespace }] : [];
  });
  const calleeOf = (key: string | undefined): Callee | undefined =>
    partyOf(key) ?? podless.find(({ app }) => app === sheet.apps.of(key));
  const flows = sheet.state.users.flatMap((users) => {
    const { name, spec, service, isAsking, isScript } = users;
    const requests = isAsking && !isScript ? (sheet.ask('requests', { users: name, most: 8 }) ?? []) : [];
    const last = requests.at(-1);
    const from = spec.from?.startsWith('Pod/') ? partyOf(spec.from) : 'users';
    const to =
      last && (calleeOf(service ?? serviceOf(sheet, last)) ?? calleeOf(calledService(users)) ?? partyOf(last.pod));
    return from && to && from !== to ? [{ from, to, requests } as Flow] : [];
  });
  return flows.filter((one, i) => flows.findIndex(({ from, to }) => from === one.from && to === one.to) === i);
}

/** Callers come before those whom they call, as far as the flows allow. */
function inOrder(flows: readonly Flow[]): End[] {
  const left = new Set(flows.flatMap(({ from, to }) => [from, to]));
  const order: End[] = [];
  while (left.size > 0) {
    const next = [...left].find((one) => !flows.some(({ from, to }) => to === one && left.has(from))) ?? [...left][0];
    order.push(next as End);
    left.delete(next as End);
  }
  return order;
}

export function drawFlows(sheet: Sheet, all: readonly Flow[]): void {
  const ends = inOrder(all).slice(0, MOST_APPS);
  const flows = all.filter(({ from, to }) => ends.includes(from) && ends.includes(to)).slice(0, MOST_FLOWS);
  const pods = ends.flatMap((one) => (one === 'users' || !one.pod ? [] : one.key));
  const reach = sheet.ask('reach', { from: pods, to: [...pods, DNS] });
  const hasNamespaces = new Set(ends.flatMap((one) => (one === 'users' ? [] : one.namespace))).size > 1;
  const hub = ends.find((one) => flows.every(({ from }) => from === one) || flows.every(({ to }) => to === one));
  const { cardOf, wayOf, labelOf } =
    hub && flows.length > 1 && flows.length <= MOST_IN_FAN && flows.length === ends.length - 1
      ? asFan(sheet, hub, flows)
      : inLine(sheet, ends, flows);
  for (const one of ends) addEnd(sheet, one, cardOf(one), hasNamespaces);
  let blocked = 0;
  for (const flow of flows) {
    const { from, to } = flow;
    const pair = from === 'users' ? undefined : pairOf(reach, from, to);
    const { outcome, words, isByPolicy } = resultOf(flow, pair);
    if (isByPolicy) blocked++;
    const id = `${from === 'users' ? from : from.app.key}>${to.app.key}`;
    addFlow(sheet, id, flow, wayOf(flow), outcome);
    const label = labelOf(flow, words, outcome === 'answered' ? 'good' : 'bad');
    sheet.add(`verdict/${id}`, label, { label: pair?.why ?? words });
  }
  if (all.length > flows.length)
    sheet.add(
      'more',
      text(sheet.by(point(950, 528), point(472, 648)), TEXT.moreRules(all.length - flows.length), {
        width: 200,
        align: 'end',
        colour: SOFT,
      }),
    );
  const hasPolicies = blocked > 0 || sheet.state.keysOfKind('NetworkPolicy').length > 0;
  sheet.say(hasPolicies ? TEXT.leadFlows(flows.length - blocked, flows.length) : TEXT.leadFlowsWithoutPolicy);
}

type Outcome = 'answered' | 'failsAtCaller' | 'failsAtCallee';

interface Result {
  readonly outcome: Outcome;
  readonly words: string;
  readonly isByPolicy: boolean;
}

/** What has become of a flow's last request. `pair` is what the policies say of its two ends. */
function resultOf({ to, requests }: Flow, pair: ReturnType<typeof pairOf>): Result {
  const failure = requests.at(-1)?.failure;
  if (failure === undefined) {
    const opener = pair?.passage.ingress.allowedBy?.policy ?? pair?.passage.egress.allowedBy?.policy;
    return { outcome: 'answered', words: opener ? TEXT.openedBy(opener) : TEXT.verdicts.open, isByPolicy: false };
  }
  const isByPolicy = failure.because === 'policy' || (failure.because === 'no-name' && pair?.verdict === 'dns');
  if (!isByPolicy) return { outcome: 'failsAtCallee', words: TEXT.unanswered(to.pod === undefined), isByPolicy };
  const verdict = pair && isBlocked(pair) ? pair.verdict : 'in';
  return { outcome: verdict === 'in' ? 'failsAtCallee' : 'failsAtCaller', words: TEXT.verdicts[verdict], isByPolicy };
}

function addEnd(sheet: Sheet, end: End, area: Rect, hasNamespace: boolean): void {
  const at = centre(area);
  const { width, height } = area;
  const isUpright = width < 200;
  const size = Math.min(isUpright && hasNamespace ? 48 : 64, height - 22);
  const [face, name] = isUpright
    ? [shifted(at, 0, hasNamespace ? -42 : -30), shifted(at, 0, hasNamespace ? 12 : 38)]
    : [shifted(at, 14 + size / 2 - width / 2), shifted(at, size / 2 + 4, hasNamespace ? -13 : 0)];
  const style = { width: width - (isUpright ? 14 : size + 30), isName: true };
  const title =
    end === 'users'
      ? []
      : text(name, end.name, { ...style, isBold: true, lines: hasNamespace && height < 100 ? 1 : 2 });
  if (end === 'users') {
    sheet.add(
      'users',
      [box(area, { radius: 26, stroke: OUTLINE }), person(face), text(name, TEXT.users, { ...style, isBold: true })],
      { label: TEXT.users },
    );
    return;
  }
  const { pod } = end;
  const hasWall = pod && wallOf(sheet, { pod }, 'Ingress').length + wallOf(sheet, { pod }, 'Egress').length > 0;
  const paint = hasWall ? { stroke: INK, strokeWidth: 5 } : { stroke: OUTLINE };
  sheet.add(
    end.app.key,
    [
      box(area, { radius: 26, fill: SURFACE, ...paint }),
      title,
      !pod && box(around(face, size), { radius: size / 4, stroke: SOFT, isDashed: true }),
      hasNamespace &&
        text(shifted(name, 0, 14 + 13 * title.length), TEXT.inNamespace(end.namespace), { ...style, colour: SOFT }),
    ],
    { label: end.name, selects: { type: 'object', key: end.app.key } },
  );
  if (pod) addPod(sheet, pod, face, size, { id: `tile/${end.app.key}` });
}

function addFlow(sheet: Sheet, id: string, { from, requests }: Flow, way: readonly Point[], outcome: Outcome): void {
  const colour = from === 'users' ? REQUEST : from.app.colour;
  const path = pathOf(way);
  const before = (distance: number): Point => pointAt(path, 1 - distance / path.length);
  if (outcome === 'failsAtCaller') {
    sheet.lines(`way/${id}`, [arrow([...way.slice(0, -1), before(8)], OUTLINE, 3)]);
    sheet.add(`gate/${id}`, cross(pointAt(path, 0), 18), { layer: 'control' });
    return;
  }
  const isAnswered = outcome === 'answered';
  sheet.lines(`way/${id}`, [pipe(way, isAnswered ? colour : BAD), arrow([before(26), before(24)], SOFT, 3)]);
  sheet.add(`gate/${id}`, (isAnswered ? tick : cross)(pointAt(path, 1), 18), { layer: 'control' });
  for (const request of requests) sheet.bead(request, way, colour);
}
