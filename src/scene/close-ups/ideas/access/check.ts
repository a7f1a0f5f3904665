/** One request on its way: the API server looks through the roles that are bound to the sender, and lets it pass or not. */

import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import type { Access, Identity } from '../../../../model/pictures/access.ts';
import { byAge } from '../../../kit/apps.ts';
import { BAD, BRAND, GOOD, INK, INVERSE, mix, SOFT, SURFACE } from '../../../kit/colours.ts';
import { shorten } from '../../../kit/drawing/measure.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Action } from '../../../kit/scene.ts';
import { attemptOf } from '../../../kit/sheet/acts.ts';
import { button, choosing, note, wasTried } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { addMore, addPod, appTile, fewOf, grid, tile, tileOf } from '../../../kit/sheet/pods.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { badge, cross, pill, pipe, thinLine, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { momentsSince, momentsSinceAct } from '../../../kit/sheet/slow-motion.ts';
import { BODY, named, SMALL, TITLE, text } from '../../../kit/sheet/type.ts';
import { isActive } from '../../../kit/sheet/workloads.ts';
import { isScripted, secretsIn } from '../../../kit/staging.ts';
import { commandAs, trying } from './attempt.ts';
import { addLink, cardOf, holdsIn, linksOf } from './bindings.ts';
import { keyOfIdentity } from './identities.ts';
import type { Request, Sent } from './request.ts';
import { TEXT } from './text.ts';

/** The moments at which a request reaches the API server, has been checked, has its effect, and has been seen. */
const ARRIVES = 0.5;
const IS_CHECKED = 1.4;
const HAS_EFFECT = 1.9;
const IS_OVER = 3.2;

const cellOf = ({ verb, resource }: Request): string => `${verb}-${resource}`;

/** `namespaces` begins with the sender's own. */
export function drawCheck(
  sheet: Sheet,
  who: Identity,
  access: Access | undefined,
  namespaces: readonly string[],
  namespace: string,
  sent: Sent | undefined,
): void {
  const home = namespaces[0] as string;
  const other =
    namespace === home
      ? (namespaces.find((one) => one !== home && podsIn(sheet, one).length > 0) ?? namespaces[1])
      : namespace;
  // Where the reader cannot send requests, one of them is always shown.
  const isPlayed = sheet.canAct && !isScripted(sheet.focus);
  const offered: Request[] = [
    { verb: 'list', resource: 'pods', namespace: isPlayed ? home : namespace },
    { verb: 'delete', resource: 'pods', namespace: isPlayed ? home : namespace },
    isPlayed && other
      ? { verb: 'list', resource: 'pods', namespace: other }
      : { verb: 'list', resource: 'secrets', namespace },
  ];
  const chosen = sent ? cellOf(sent) : sheet.choice('cell');
  const request =
    offered.find((one) => cellOf(one) === chosen && one.namespace === namespace) ??
    (offered.some((one) => sheet.offers(`request/${cellOf(one)}`)) ? undefined : offered[0]);
  // Until a lesson's request is sent, the picture only says what would happen to it.
  const isSupposed = isScripted(sheet.focus) && sent === undefined;
  const permit =
    request &&
    access?.rows.find(({ resource }) => resource.group === '' && resource.name === request.resource)?.permits[
      request.verb
    ];
  const moments = access === undefined ? 0 : isPlayed ? momentsSinceAct(sheet) : momentsSince(sheet, sent?.at);
  const isAllowed = request && moments >= IS_CHECKED ? permit !== undefined : undefined;
  sheet.isSlowed = (isPlayed || sent !== undefined) && request !== undefined && moments < HAS_EFFECT;

  const hasSunkIn = request === undefined || moments >= IS_OVER;

  addQuestion(sheet, TEXT.question(who.kind), sheet.by(600, 464));
  const buttons = addRequests(sheet, who, offered, request, isPlayed);
  const sender = addIdentity(sheet, who);
  const areas = sheet.by(
    [rect(752, 140, 204, 180), rect(752, 344, 204, 180)],
    [rect(276, 214, 200, 72), rect(276, 292, 200, 72)],
  );
  const victim = sheet.choice('victim');
  const isDeleted =
    permit !== undefined && (sent ? sent.command.includes(` ${splitKey(victim ?? '').name} `) : !isSupposed);
  for (const [i, name] of [home, ...(other ? [other] : [])].entries()) {
    const isHit = name === namespace && isAllowed === true && !isSupposed && moments >= HAS_EFFECT;
    addNamespace(
      sheet,
      name,
      areas[i] as Rect,
      name === namespace ? request : undefined,
      isHit,
      isDeleted ? victim : undefined,
    );
  }
  addServer(
    sheet,
    sender,
    areas[namespace === home ? 0 : 1] as Rect,
    request && !isSupposed ? moments : undefined,
    isAllowed,
  );

  const links = access === undefined ? [] : linksOf(sheet, access.roles, home);
  const shown = fewOf(links, 2, ({ binding }) => binding !== undefined && (!permit || permit.binding === binding));
  const offer = shown.find(({ binding }) => binding === undefined);
  const check = {
    who,
    home,
    namespace,
    permit,
    isChecked: request !== undefined && moments >= ARRIVES,
    anchor: point(sheet.by(40, 22), bottom(sender)),
  };
  for (const [i, link] of shown.entries())
    addLink(sheet, check, link, i, hasSunkIn && link === offer && isAllowed === false && request === offered[1]);
  const top = cardOf(sheet, 0);
  if (!sheet.isNarrow)
    sheet.backdrop(
      'sight',
      box(rect(top.x - 12, 230, top.width + 24, bottom(cardOf(sheet, Math.max(0, shown.length - 1))) - 220), {
        radius: 20,
        fill: mix(BRAND, 14),
      }),
    );
  if (access !== undefined && shown.length === 0)
    sheet.add('no-role', text(centre(top), TEXT.noRole, { width: top.width, lines: 2, size: BODY, colour: SOFT }));

  // First what is allowed, then what is not, that again once it is bound, and then the other namespace.
  const steps = ['request/0', 'request/1', 'bound/1', 'request/2'];
  const next = steps.findLastIndex((name) => wasTried(sheet, name)) + 1;
  const target = buttons[[0, 1, 1, 2][next] ?? -1];
  if (
    isPlayed &&
    hasSunkIn &&
    target &&
    (!sheet.isNarrow || next === 1 || next === 2) &&
    (next !== 2 || wasTried(sheet, 'bind'))
  )
    note(
      sheet,
      steps[next] as string,
      sheet.by(point(centre(target).x, bottom(target) - 4), point(right(target), centre(target).y)),
      next === 2 ? TEXT.tryAgain : TEXT.tryRequest,
      { side: sheet.by('below', 'right'), width: 160 },
    );
  if (access !== undefined && (offer === undefined || links.length > 2 || wasTried(sheet, 'bind')))
    button(sheet, 'table', sheet.by(point(952, 26), point(476, 118)), TEXT.modes.one, choosing('mode', 'one'), {
      align: 'end',
      width: 190,
    });

  const isElsewhere = links.some((link) => link.binding !== undefined && !holdsIn(link, namespace));
  const refusal =
    request && isAllowed === false
      ? TEXT.leadForbidden(who.name, request.verb, request.resource, namespace)
      : TEXT.leadIdle;
  sheet.say(
    permit && isAllowed
      ? (permit.isByName ? TEXT.grantedByName : TEXT.leadAllowed)(splitKey(permit.role).name)
      : refusal,
    isElsewhere ? TEXT.restElsewhere : TEXT.rest,
  );
}

function addRequests(
  sheet: Sheet,
  who: Identity,
  offered: readonly Request[],
  shown: Request | undefined,
  isPlayed: boolean,
): Rect[] {
  const areas: Rect[] = [];
  for (const [i, request] of offered.entries()) {
    const { verb, resource, namespace } = request;
    const isAway = i === 2 && resource === 'pods';
    const caption = isAway
      ? TEXT.listIn(shorten(namespace, { size: SMALL, isBold: true }, 90))
      : resource === 'secrets'
        ? TEXT.listSecrets
        : verb === 'list'
          ? TEXT.listPods
          : TEXT.deletePod;
    const before = areas[i - 1];
    const at =
      sheet.isNarrow && i === 2 ? point(4, 118) : point(before ? right(before) + 10 : sheet.by(8, 4), sheet.by(76, 66));
    const victim = verb === 'delete' ? podsIn(sheet, namespace).findLast(isActive) : undefined;
    const words = victim ? ['delete', 'pod', victim.metadata.name, '--wait=false'] : ['get', resource];
    const choices = {
      ...(isPlayed && { cell: cellOf(request), namespace }),
      victim: victim ? keyIn(victim) : '',
      pods: String(podsIn(sheet, namespace).filter(isActive).length),
      [`tried/request/${i}`]: 'yes',
      ...(wasTried(sheet, 'bind') && { [`tried/bound/${i}`]: 'yes' }),
    };
    const id = `request/${isAway ? 'elsewhere' : cellOf(request)}`;
    const action: Action =
      sheet.offers(id) && (victim || verb === 'list')
        ? { do: 'acts', ...attemptOf(commandAs(who, [...words, '-n', namespace])), choices }
        : trying(
            sheet,
            cellOf(request),
            { who, verb, resource: { group: '', name: resource }, namespace },
            isPlayed ? choices : {},
          );
    const hasButtons = sheet.canAct
      ? offered.some((one) => sheet.offers(`request/${cellOf(one)}`))
      : !secretsIn(sheet.focus).answer;
    if (request === shown && !hasButtons)
      sheet.add('asked', pill(point(sheet.by(8, 4), sheet.by(76, 66)), caption, { width: 276, align: 'start' }));
    areas.push(
      button(sheet, id, at, caption, action, {
        align: 'start',
        isPrimary: request === shown,
        width: 276,
      }),
    );
  }
  return areas;
}

function addIdentity(sheet: Sheet, who: Identity): Rect {
  const area = sheet.by(rect(8, 140, 250, 116), rect(4, 148, 472, 56));
  const key = keyOfIdentity(who);
  const { y } = centre(area);
  const style = { width: area.width - 80, align: 'start', isName: true } as const;
  const at = point(area.x + 72, y);
  const words = sheet.isNarrow
    ? named(at, TEXT.kinds[who.kind], who.name, { ...style, size: TITLE })
    : [
        text(shifted(at, 0, -30), TEXT.signsIn(who.kind), style),
        text(at, who.name, { ...style, size: 28, isBold: true }),
        text(shifted(at, 0, 31), TEXT.kinds[who.kind], { ...style, colour: SOFT }),
      ];
  const sign = who.kind === 'ServiceAccount' ? GLYPHS.terminal : who.kind === 'User' ? GLYPHS.user : GLYPHS.users;
  sheet.add(
    key,
    [
      box(area, { radius: 18, fill: SURFACE, stroke: INK }),
      box(around(shifted(at, -35), 48), { radius: 12, fill: INK }),
      glyph(shifted(at, -35), sign, 32, INVERSE),
      words,
    ],
    { label: `${TEXT.kinds[who.kind]} ${who.name}`, selects: sheet.state.object(key) && { type: 'object', key } },
  );
  return area;
}

/** `moments` have passed since the request was sent. Without them, `isAllowed` is what would happen to it. */
function addServer(sheet: Sheet, sender: Rect, target: Rect, moments: number | undefined, isAllowed?: boolean): void {
  const server = sheet.by(rect(346, 140, 360, 116), rect(44, 246, 200, 96));
  const { x, y } = centre(server);
  const [start, door] = sheet.by(
    [point(right(sender), y), point(server.x, y)],
    [point(x, bottom(sender)), point(x, server.y)],
  );
  const colour = isAllowed === undefined ? BRAND : isAllowed ? GOOD : BAD;
  const bend = (right(server) + target.x) / 2;
  const end = point(target.x, sheet.by(target.y + 58, centre(target).y));
  const onward = [point(x, y), ...(end.y === y ? [] : [point(bend, y), point(bend, end.y)]), end];
  sheet.lines('way', [
    moments === undefined ? thinLine([start, door]) : pipe([start, door], colour, 22),
    isAllowed && moments !== undefined ? pipe(onward, GOOD, sheet.by(22, 14)) : thinLine(onward),
  ]);
  const isSent = moments !== undefined;
  const isDecided = isSent && isAllowed !== undefined;
  const words =
    isAllowed === undefined ? (isSent ? TEXT.looks : TEXT.guards) : (isSent ? TEXT.verdict : TEXT.supposed)(isAllowed);
  const size = isDecided ? sheet.by(38, 30) : isAllowed === undefined ? BODY : sheet.by(28, BODY);
  sheet.add('server', [
    box(server, { radius: 18, fill: SURFACE, stroke: BRAND, strokeWidth: 3.5 }),
    text(point(x, y - sheet.by(28, 20)), TEXT.server, {
      width: server.width - 20,
      size: BODY,
      colour: BRAND,
      isBold: true,
    }),
    text(point(x, y + 18), words, {
      width: server.width - sheet.by(60, 16),
      lines: isDecided || (isAllowed !== undefined && !sheet.isNarrow) ? 1 : 2,
      size,
      isBold: isAllowed !== undefined,
      colour: isAllowed === undefined ? INK : colour,
    }),
    isDecided && (isAllowed ? tick : cross)(door, sheet.by(24, 15)),
  ]);
  if (moments === undefined || moments >= HAS_EFFECT || isAllowed === false) return;
  const at = isAllowed ? end : moments < ARRIVES / 2 ? start : door;
  sheet.add('letter', badge(at, GLYPHS.mail, colour, sheet.by(22, 15)), { layer: 'control', glides: true });
}

const podsIn = ({ apps }: Sheet, namespace: string): Pod[] =>
  apps.all.flatMap(({ object, sample }) => (object.metadata.namespace === namespace ? sample : [])).sort(byAge);

/** Its pods, and what the request has done to them. A pod that it has deleted stays until the request is seen to arrive. */
function addNamespace(
  sheet: Sheet,
  name: string,
  area: Rect,
  request: Request | undefined,
  isHit: boolean,
  deleted: string | undefined,
): void {
  const { x } = centre(area);
  const style = { width: area.width - 12, isName: true };
  sheet.backdrop(`target/${name}`, [
    box(area, { radius: sheet.by(22, 14), stroke: isHit ? GOOD : SOFT, strokeWidth: isHit ? 4 : 2 }),
    named(point(x, area.y + sheet.by(26, 16)), 'Namespace', name, { ...style, size: SMALL }),
  ]);
  const victim = request?.verb === 'delete' ? deleted : undefined;
  const pods = podsIn(sheet, name).filter((pod) => isActive(pod) && keyIn(pod) !== victim);
  // The pod that replaces it comes afterwards.
  if (victim && momentsSinceAct(sheet) < IS_OVER) pods.splice(Number(sheet.choice('pods')) - 1);
  const cells = grid(
    rect(area.x + 8, area.y + sheet.by(56, 30), area.width - 16, sheet.by(70, 38)),
    pods.length + (victim ? 1 : 0),
    { largest: 56, smallest: sheet.by(50, 36), gap: 8 },
  );
  if (request?.resource === 'secrets')
    sheet.add('resource', glyph(point(x, area.y + sheet.by(90, 50)), GLYPHS.lock, sheet.by(52, 32), INK));
  else {
    for (const [i, at] of cells.places.entries()) {
      const pod = pods[i];
      const look = {
        ...(pods[0] ? tileOf(sheet, pods[0]) : appTile(undefined)),
        state: isHit ? 'gone' : 'ready',
      } as const;
      if (victim && i === cells.places.length - 1)
        sheet.add('victim', tile(shifted(at, 0, isHit ? sheet.by(10, 0) : 0), cells.size, look), { glides: true });
      else if (pod) addPod(sheet, pod, at, cells.size);
    }
    addMore(sheet, `more/${name}`, cells);
  }
  const effect = victim
    ? pods.length < Number(sheet.choice('pods'))
      ? TEXT.deletedOne
      : TEXT.replaced
    : request?.verb === 'list' && request.resource === 'pods' && TEXT.listed(podsIn(sheet, name).length);
  if (isHit && effect && !sheet.isNarrow)
    sheet.add('effect', text(point(x, bottom(area) - 24), effect, { ...style, isBold: true, colour: GOOD }));
}
