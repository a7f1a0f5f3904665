/** One request on its way: the API server looks through the roles that are bound to the sender, and lets it pass or not. */
import { splitKey } from '../../../model/keys.ts';
import type { Access, Identity, Verb } from '../../../model/pictures/access.ts';
import { BAD, BRAND, GOOD, INK, mix, SOFT, SURFACE } from '../../colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../geometry.ts';
import { button, choosing, note, segments, wasTried } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { around, box, glyph, shifted } from '../kit/marks.ts';
import { fewOf } from '../kit/pods.ts';
import { addQuestion } from '../kit/question.ts';
import { cross, pipe, thinLine, tick } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, named, TITLE, text } from '../kit/type.ts';
import { trying } from './attempt.ts';
import { addLink, cardOf, holdsIn, linksOf } from './bindings.ts';
import { keyOfIdentity } from './identities.ts';
import { TEXT } from './text.ts';

type Request = readonly [verb: Verb, resource: string];

const FIRST: Request = ['list', 'pods'];
const REQUESTS: readonly Request[] = [FIRST, ['delete', 'pods'], ['list', 'secrets']];

/** `namespaces` begins with the sender's own. */
export function drawCheck(
  sheet: Sheet,
  who: Identity,
  access: Access | undefined,
  namespaces: readonly string[],
): void {
  const home = namespaces[0] as string;
  const namespace = namespaces.find((one) => one === sheet.choice('namespace')) ?? home;
  const request = REQUESTS.find((one) => one.join('-') === sheet.choice('cell')) ?? FIRST;
  const [verb, name] = request;
  const permit = access?.rows.find(({ resource }) => resource.group === '' && resource.name === name)?.permits[verb];
  const links = access === undefined ? [] : linksOf(sheet, access.roles, home);
  const shown = fewOf(links, 2, ({ binding }) => binding !== undefined && (!permit || permit.binding === binding));
  const offer = shown.find(({ binding }) => binding === undefined);
  addQuestion(sheet, TEXT.question(who.kind), sheet.by(600, 464));
  const strip = sheet.by(rect(8, 56, 560, 52), rect(44, 110, 432, 46));
  const choices = REQUESTS.map((one) => ({
    ...{ id: one.join('-'), caption: one.join(' '), isChosen: one === request },
    action: trying(sheet, one.join('-'), { who, verb: one[0], resource: { group: '', name: one[1] }, namespace }),
  }));
  segments(sheet, 'request', strip, choices);
  const sender = addIdentity(sheet, who);
  const target = addWay(sheet, sender, request, namespace, access && permit !== undefined);
  const anchor = point(sheet.by(76, 26), bottom(sender));
  const [top, last] = [cardOf(sheet, 0), cardOf(sheet, Math.max(0, shown.length - 1))];
  if (!sheet.isNarrow)
    sheet.backdrop('sight', [
      box(rect(top.x - 12, 240, top.width + 24, bottom(last) - 230), { radius: 20, fill: mix(BRAND, 14) }),
      glyph(point(top.x + 20, 291), GLYPHS.search, 26, BRAND),
      text(point(top.x + 42, 291), TEXT.looks, { width: top.width - 40, align: 'start', isBold: true }),
    ]);
  for (const [i, link] of shown.entries()) {
    const hasNote = link === offer && permit === undefined && request !== REQUESTS[2];
    addLink(sheet, { who, home, namespace, permit, anchor }, link, i, hasNote);
  }
  if (access !== undefined && shown.length === 0)
    sheet.add('no-role', text(centre(top), TEXT.noRole, { width: top.width, lines: 2, size: BODY, colour: SOFT }));
  const below = point(centre(strip).x, bottom(strip) - 4);
  if (permit !== undefined) note(sheet, 'cell', below, TEXT.tryRequest, { side: 'below', width: 160 });
  // The other namespaces and the table are for later.
  if (access !== undefined && (offer === undefined || links.length > 2 || wasTried(sheet, 'bind'))) {
    const next = namespaces[(namespaces.indexOf(namespace) + 1) % namespaces.length] as string;
    const at = sheet.by(point(952, 82), point(right(target), 73));
    const options = { align: 'end', glyph: GLYPHS.arrowLeftRight, label: TEXT.nextNamespace } as const;
    if (next !== namespace)
      button(sheet, 'namespace', at, sheet.by(TEXT.otherNamespace, ''), choosing('namespace', next), options);
    button(sheet, 'table', sheet.by(point(952, 26), point(472, 636)), TEXT.modes.one, choosing('mode', 'one'), {
      align: 'end',
    });
  }
  const isElsewhere = links.some((link) => link.binding !== undefined && !holdsIn(link, namespace));
  sheet.say(
    permit === undefined
      ? TEXT.leadForbidden(who.name, verb, name, namespace)
      : (permit.isByName ? TEXT.grantedByName : TEXT.leadAllowed)(splitKey(permit.role).name),
    isElsewhere ? TEXT.restElsewhere : TEXT.rest,
  );
}

function addIdentity(sheet: Sheet, who: Identity): Rect {
  const area = sheet.by(rect(8, 158, 270, 108), rect(8, 44, 400, 58));
  const [key, { y }] = [keyOfIdentity(who), centre(area)];
  const style = { width: area.width - 80, align: 'start' } as const;
  const words = sheet.isNarrow
    ? named(point(area.x + 72, y), TEXT.kinds[who.kind], who.name, { ...style, size: TITLE })
    : [
        text(point(area.x + 72, y - 14), who.name, { ...style, size: 28, isBold: true, isName: true }),
        text(point(area.x + 72, y + 18), TEXT.kinds[who.kind], { ...style, colour: SOFT }),
      ];
  const sign = who.kind === 'ServiceAccount' ? GLYPHS.idCard : who.kind === 'User' ? GLYPHS.user : GLYPHS.users;
  sheet.add(
    key,
    [box(area, { radius: 18, fill: SURFACE, stroke: INK }), glyph(point(area.x + 38, y), sign, 42, INK), words],
    { label: `${TEXT.kinds[who.kind]} ${who.name}`, selects: sheet.state.object(key) && { type: 'object', key } },
  );
  return area;
}

/** Returns the area of the namespace. */
function addWay(sheet: Sheet, sender: Rect, [, name]: Request, namespace: string, isAllowed?: boolean): Rect {
  const server = sheet.by(rect(380, 158, 360, 108), rect(56, 200, 240, 96));
  const target = sheet.by(rect(776, 132, 180, 160), rect(338, 176, 138, 124));
  const { x, y } = centre(server);
  const door = sheet.by(point(server.x, y), point(x, server.y));
  const colour = isAllowed === undefined ? SOFT : isAllowed ? GOOD : BAD;
  const onward = [point(x, y), point(centre(target).x, y)];
  sheet.lines('way', [
    pipe([sheet.by(point(right(sender), y), point(x, bottom(sender))), door], colour, 24),
    isAllowed ? pipe(onward, GOOD, 24) : thinLine(onward),
  ]);
  sheet.add('server', [
    box(server, { radius: 18, fill: SURFACE, stroke: BRAND, strokeWidth: 3.5 }),
    text(point(x, y - sheet.by(26, 14)), TEXT.server, { width: server.width - 20, size: BODY, colour: BRAND }),
    isAllowed !== undefined && [
      text(point(x, y + 18), TEXT.verdict(isAllowed), {
        width: server.width - 60,
        size: sheet.by(38, 30),
        isBold: true,
        colour,
      }),
      (isAllowed ? tick : cross)(door, sheet.by(24, 17)),
    ],
  ]);
  const thing = point(centre(target).x, y);
  const style = { width: target.width - 12, isName: true };
  sheet.backdrop('target', [
    box(target, { radius: 22, stroke: SOFT, strokeWidth: 2 }),
    named(point(thing.x, target.y + 22), sheet.by('Namespace', TEXT.within), namespace, { ...style, size: 19 }),
  ]);
  const middle = shifted(thing, 0, sheet.by(0, -6));
  sheet.add('resource', [
    box(rect(thing.x - 34, y - 34, 68, sheet.by(68, 56)), { fill: SURFACE, stroke: INK }),
    name === 'pods'
      ? [-12, 12].flatMap((across) =>
          [-12, 12].map((down) =>
            box(around(shifted(middle, across, down), 19), {
              radius: 5,
              fill: mix(BRAND, 30),
              stroke: INK,
              strokeWidth: 2,
            }),
          ),
        )
      : glyph(middle, GLYPHS.lock, 38, INK),
    text(shifted(thing, 0, sheet.by(56, 36)), name, { ...style, isBold: true }),
  ]);
  return target;
}
