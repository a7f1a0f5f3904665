import { DNS } from '../../../../model/pictures/reach.ts';
import { BAD, CANVAS, GOOD, INK, mix, OUTLINE, SOFT } from '../../../kit/colours.ts';
import { bottom, centre, type Point, point, type Rect, rect } from '../../../kit/geometry.ts';
import { doing } from '../../../kit/sheet/acts.ts';
import { button, choosing, note } from '../../../kit/sheet/controls.ts';
import { around, boundsOf, box, shifted } from '../../../kit/sheet/marks.ts';
import { addPod, fewOf } from '../../../kit/sheet/pods.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { cross, pill, pipe, thinLine, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, named, text } from '../../../kit/sheet/type.ts';
import { buildWall, connect, openGate } from './acts.ts';
import { isBlocked, type Pair, type Party, pairOf, wallOf } from './parties.ts';
import { addRuleList, labelsAskedOf } from './rule-list.ts';
import { TEXT } from './text.ts';

const MOST_CALLERS = 3;
const MOST_LABELS = 2;
/** Those beyond this many are only counted. */
const MOST_ASKED = 40;
/** A pipe stays wide for so long after a request. */
const RECENT_MS = 6_000;
const WALL = { stroke: INK, strokeWidth: 9 };

interface Places {
  readonly wall: Rect;
  readonly target: Point;
  readonly rules: Rect;
}

const placesOf = (sheet: Sheet): Places =>
  sheet.by(
    { wall: rect(600, 50, 350, 484), target: point(800, 120), rules: rect(672, 218, 262, 254) },
    { wall: rect(10, 318, 460, 240), target: point(96, 446), rules: rect(190, 372, 266, 180) },
  );

export function drawWalls(sheet: Sheet, target: Party, parties: readonly Party[]): void {
  const isNear = ({ namespace }: Party): number => Number(namespace === target.namespace);
  const all = parties.filter(({ app }) => app !== target.app).sort((one, other) => isNear(other) - isNear(one));
  const asked = all.slice(0, MOST_ASKED);
  const reach = sheet.ask('reach', { from: asked.map(({ key }) => key), to: [target.key, DNS] });
  const pairs = new Map(asked.map((party) => [party, pairOf(reach, party, target)]));
  const firstThat = (blocked: boolean): Party | undefined =>
    asked.find((one) => [pairs.get(one)].some((pair) => pair && isBlocked(pair) === blocked));
  const callers = fewOf(asked, MOST_CALLERS, (one) => one === firstThat(true) || one === firstThat(false));
  const places = placesOf(sheet);
  if (!sheet.isNarrow)
    addQuestion(sheet, target.name.length > 14 ? TEXT.plainQuestion : TEXT.question(target.name), 570);
  const hasWall = addTarget(
    sheet,
    target,
    places,
    callers.every((one) => pairs.get(one)?.verdict === 'open'),
    callers.some((one) => !isNear(one)),
  );
  const refused = callers.filter((one) => [pairs.get(one)].some((pair) => pair && isBlocked(pair)));
  const blocked = refused[Math.floor(refused.length / 2)];
  for (const [i, caller] of callers.entries()) {
    const offset = i - (callers.length - 1) / 2;
    const at = sheet.by(point(88, 244 + offset * 146), point(240 + offset * 157, 100));
    addCaller(sheet, { caller, target, at, places, hasWall, pair: pairs.get(caller), hasNote: caller === blocked });
  }
  if (all.length === 0)
    sheet.add(
      'alone',
      text(sheet.by(point(280, 250), point(240, 140)), TEXT.noCallers, { width: 400, lines: 3, colour: SOFT }),
    );
  if (all.length > callers.length && !sheet.isNarrow)
    button(sheet, 'more', point(290, 511), TEXT.moreCallers(all.length - callers.length), choosing('mode', 'table'), {
      align: 'start',
    });
  const why = pairs.get(refused[0] ?? (callers[0] as Party))?.why;
  sheet.say((hasWall ? TEXT.leadWalled : TEXT.leadOpen)(target.name), hasWall || blocked ? why : '');
}

function addTarget(
  sheet: Sheet,
  target: Party,
  { wall, target: at, rules }: Places,
  isAllOpen: boolean,
  hasStrangers: boolean,
): boolean {
  const policies = wallOf(sheet, target, 'Ingress');
  const [only] = policies;
  const title = sheet.by(point(centre(wall).x, 22), point(240, bottom(wall) + 24));
  const width = sheet.by(356, 460);
  addPod(sheet, target.pod, at, sheet.by(104, 88));
  sheet.add(
    'target',
    named(shifted(at, 0, sheet.by(74, 68)), 'Pod', target.name, { width: sheet.by(240, 156), lines: sheet.by(1, 2) }),
  );
  const ground = mix(target.app.colour, 12, CANVAS);
  if (only === undefined) {
    sheet.backdrop('yard', box(wall, { radius: 34, fill: ground, stroke: OUTLINE, strokeWidth: 3, isDashed: true }));
    const place = sheet.by(point(800, 400), point(350, 631));
    sheet.add(
      'open',
      text(sheet.by(point(800, 280), centre(rules)), TEXT.open, { width: 250, lines: 3, size: BODY, isBold: true }),
    );
    const area = button(sheet, 'wall', place, TEXT.addWall, doing(buildWall(target), 'wall'), {
      width: sheet.by(280, 230),
      isPrimary: isAllOpen,
    });
    if (isAllOpen) note(sheet, 'wall', point(centre(area).x, area.y - 2), TEXT.tryWall, { side: 'above', width: 280 });
    return false;
  }
  sheet.backdrop('wall/target', box(wall, { radius: 34, fill: ground, ...WALL }));
  sheet.add('policy', text(title, TEXT.policies(policies.length), { width, size: BODY, isBold: true }));
  addRuleList(sheet, rules, policies, hasStrangers);
  // Where namespaces are the point, the cards need all the attention.
  if (!sheet.isNarrow && !hasStrangers)
    sheet.add(
      'wall-rule',
      text(point(centre(wall).x, bottom(wall) - 34), TEXT.stands, { width: 300, lines: 2, isBold: true }),
    );
  return true;
}

interface Call {
  readonly caller: Party;
  readonly target: Party;
  readonly at: Point;
  readonly places: Places;
  readonly hasWall: boolean;
  readonly pair: Pair | undefined;
  readonly hasNote: boolean;
}

function addCaller(sheet: Sheet, call: Call): void {
  const { caller, target, at, pair } = call;
  const label = TEXT.connect(caller.name, target.name);
  const canTry = sheet.canAct && pair !== undefined && caller.pod.status?.podIP && target.pod.status?.podIP;
  addPod(
    sheet,
    caller.pod,
    at,
    sheet.by(74, 64),
    canTry ? { action: doing(connect(sheet, caller, target, pair.passage)), label, tooltip: label } : {},
  );
  if (wallOf(sheet, caller, 'Egress').length > 0)
    sheet.backdrop(`wall/${caller.key}`, box(around(at, 88), { radius: 26, ...WALL, strokeWidth: 6 }));
  const name = sheet.by(shifted(at, 0, 60), shifted(at, 0, -84));
  const home = sheet.by(shifted(at, 0, 83), shifted(at, 0, -61));
  const isAway = caller.namespace !== target.namespace;
  sheet.add(`name/${caller.key}`, [
    named(isAway ? name : sheet.by(name, home), 'Pod', caller.name, {
      width: sheet.by(170, 152),
      size: 20,
      lines: isAway ? 1 : 2,
      grows: sheet.by('down', 'up'),
    }),
    isAway && text(home, TEXT.inNamespace(caller.namespace), { width: 152, colour: SOFT, isName: true }),
  ]);
  if (pair?.verdict !== 'out' && pair?.verdict !== 'dns') addLabels(sheet, call);
  if (pair !== undefined) addWay(sheet, call, pair);
}

/** On a narrow sheet they lie on the pipe, where the button that opens a gate would be. */
function addLabels(sheet: Sheet, { caller, target, at }: Call): void {
  if (sheet.isNarrow && sheet.offers(`fix/${caller.key}`)) return;
  const labels = labelsAskedOf(wallOf(sheet, target, 'Ingress'), caller.pod).slice(0, MOST_LABELS);
  const style = { width: sheet.by(170, 150), isMono: true, isName: true, colour: SOFT };
  const lines = labels.flatMap((label, i) =>
    sheet.isNarrow
      ? text(point(at.x, 267 + (i - (labels.length - 1) / 2) * 23), label, style)
      : text(shifted(at, 56, -26 - (labels.length - 1 - i) * 23), label, { ...style, align: 'start' }),
  );
  const ground = sheet.isNarrow && lines.length > 0 && box(boundsOf(lines), { radius: 6, fill: CANVAS });
  sheet.add(`label/${caller.key}`, [ground, lines]);
}

function addWay(sheet: Sheet, { caller, target, at, places, hasWall, hasNote }: Call, pair: Pair): void {
  const { verdict } = pair;
  const { wall, target: end } = places;
  const exit = sheet.by(shifted(at, 46), shifted(at, 0, 46));
  const gate = sheet.by(point(wall.x, at.y), point(at.x, wall.y));
  const inside = sheet.by([point(644, at.y), point(644, end.y)], [point(at.x, 352), point(end.x, 352)]);
  const stop = verdict === 'in' ? gate : isBlocked(pair) ? exit : undefined;
  const way = stop === undefined ? [at, ...inside, end] : [at, stop];
  const requests = (sheet.ask('requests', { most: 30 }) ?? []).filter(
    ({ sender, pod, host, sentAt }) =>
      sheet.state.now - sentAt < RECENT_MS &&
      sheet.apps.of(sender) === caller.app &&
      (pod?.startsWith('Pod/kube-system/') === false
        ? sheet.apps.of(pod) === target.app
        : host.split('.')[0] === target.name),
  );
  sheet.lines(`way/${caller.key}`, [
    stop === exit && thinLine([exit, gate]),
    requests.length > 0 ? pipe(way, stop ? BAD : caller.app.colour) : thinLine(way),
  ]);
  // A bead runs only where its request has really gone.
  for (const request of requests)
    if (
      (request.failure?.because === 'policy' || request.end === 'lost' || request.failure?.because === 'no-name') ===
      (stop !== undefined)
    )
      sheet.bead(request, way, caller.app.colour);
  const isWalledIn = pair.passage.egress.policies.length > 0;
  sheet.add(`gates/${caller.key}`, [isWalledIn && stop !== exit && tick(exit, 13), stop === exit && cross(exit, 15)], {
    layer: 'control',
  });
  if (hasWall && stop === undefined)
    sheet.backdrop(`opening/${caller.key}`, [
      box(around(gate, sheet.by(14, 84), sheet.by(84, 14)), { radius: 0, fill: CANVAS }),
      [-42, 42].map((by) =>
        box(around(sheet.by(shifted(gate, 0, by), shifted(gate, by)), 20), { radius: 5, fill: GOOD }),
      ),
    ]);
  if (hasWall && stop !== exit)
    sheet.add(`gate/${caller.key}`, (stop === undefined ? tick : cross)(gate, 21), { layer: 'control' });
  const x = stop === exit ? 164 : 572;
  const align = sheet.by(stop === exit ? 'start' : 'end', 'middle') as 'start' | 'end' | 'middle';
  const tone = stop !== undefined ? 'bad' : verdict === 'allowed' ? 'good' : 'warn';
  const opener = verdict === 'allowed' && !sheet.isNarrow ? pair.passage.ingress.allowedBy?.policy : undefined;
  const usual = verdict === 'open' ? TEXT.unchecked : TEXT.verdicts[verdict];
  const finding = opener !== undefined && opener.length < 14 ? TEXT.openedBy(opener) : usual;
  const words = pill(sheet.by(point(x, at.y - 34), point(at.x, 200)), finding, {
    width: sheet.by(272, 154),
    lines: sheet.by(1, 3),
    tone,
    align,
  });
  sheet.add(`verdict/${caller.key}`, words, { label: pair.why, tooltip: pair.why });
  if (verdict !== 'in' && verdict !== 'out' && verdict !== 'dns') return;
  const action = doing(openGate(sheet, verdict, caller, target), 'gate');
  const options = { align, width: 150, label: TEXT.fix(TEXT.fixes[verdict], caller.name) };
  const area = button(
    sheet,
    `fix/${caller.key}`,
    sheet.by(point(x, at.y + 38), point(at.x, 269)),
    TEXT.fixes[verdict],
    action,
    options,
  );
  const side = stop === exit ? 'right' : 'left';
  if (hasNote && !sheet.isNarrow)
    note(sheet, 'gate', point(area.x + (side === 'right' ? area.width + 3 : -3), centre(area).y), TEXT.tryGate, {
      side,
      width: 220,
    });
}
