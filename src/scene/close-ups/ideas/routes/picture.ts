/** One address for many apps: a proxy compares the host and the path of each request with its rules. */

import { isHttpRoute } from '../../../../model/network/gateways.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import type { PastRequest } from '../../../../model/pictures/past.ts';
import { sh } from '../../../../model/text/shell-word.ts';
import { endpointsOf } from '../../../../model/traffic/requests.ts';
import { isGood } from '../../../../model/traffic/served.ts';
import { listed } from '../../../../words/lists.ts';
import { BAD, BRAND, GOOD, SOFT } from '../../../kit/colours.ts';
import { centre, type Point, point, rect } from '../../../kit/geometry.ts';
import { doing, patch, typed } from '../../../kit/sheet/acts.ts';
import { button, field, note, segments } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { curve, line, shifted } from '../../../kit/sheet/marks.ts';
import { workersOf } from '../../../kit/sheet/nodes.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { badge, cross, person, pill, pipe, thinLine } from '../../../kit/sheet/shapes.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { isWrongPage } from '../../../kit/sheet/shopfront.ts';
import { REQUEST, resultOf, TRAFFIC } from '../../../kit/sheet/traffic.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import { EXAMPLES } from './examples.ts';
import { asking, missingPortOf, type Site, siteOf } from './site.ts';
import { addTable, isRedirect, proxyArea, splitOf } from './table.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

const WEIGHTS = [10, 50, 100];

const pleases = ({ focus }: Sheet, request: PastRequest): boolean =>
  isGood(request) && !isWrongPage(request, focus.staging?.wrongPage);

function draw(sheet: Sheet): void {
  const site = siteOf(sheet);
  if (site === undefined) return;
  const { last, rules, requests } = site;
  const area = proxyArea(sheet, site);
  const { exits, door } = addTable(sheet, site);
  const user = sheet.by(point(60, centre(area).y + 30), point(50, 104));
  const entry = sheet.by(point(area.x, user.y), point(user.x, area.y));
  const winner = rules.find(({ verdict }) => verdict === 'wins');
  const isStopped = last !== undefined && (last.status === undefined || (last.status >= 400 && winner === undefined));
  if (!sheet.isNarrow && !last?.isTls)
    sheet.lines(
      'asks',
      line([point(user.x, 92), shifted(user, 0, -52)], { stroke: BRAND, isDotted: true, strokeWidth: 4 }),
    );
  const wayIn = door === undefined ? [user, entry] : curve(shifted(user, 44, 22), door);
  sheet.lines('in', last ? pipe(wayIn, isStopped ? BAD : REQUEST, 18) : thinLine([user, entry]));
  sheet.add('user', person(user, last !== undefined && !pleases(sheet, last), sheet.by(1.4, 1.1)), {
    label: TRAFFIC.outside,
  });
  // A request that the proxy has answered has got into it.
  const depth = last?.status === undefined ? sheet.by(-20, -14) : 8;
  if (isStopped)
    sheet.add('cross', cross(shifted(entry, sheet.by(depth, 0), sheet.by(0, depth)), 18), { layer: 'control' });
  if (last?.isTls) addLock(sheet, user, wayIn[Math.floor(wayIn.length / 2)] as Point);
  addResult(sheet, site, user, isStopped);
  for (const request of requests.slice(-8)) {
    sheet.bead(request, [...wayIn, ...(exits.get(request.pod ?? '') ?? [])], REQUEST);
  }
  if (!sheet.isNarrow) addQuestion(sheet, TEXT.question, 590);
  addControls(sheet, site);
  say(sheet, site);
}

function addLock(sheet: Sheet, user: Point, middle: Point): void {
  const at = sheet.by(middle, shifted(user, 0, 54));
  sheet.add('lock', [
    badge(at, GLYPHS.lock, GOOD, sheet.by(20, 15)),
    text(sheet.by(shifted(user, 50, -150), shifted(at, 40)), TEXT.encrypted, {
      width: sheet.by(196, 380),
      lines: sheet.by(2, 1),
      colour: SOFT,
      align: sheet.by('middle', 'start'),
    }),
  ]);
}

function addResult(sheet: Sheet, { last, isFollowed, rules }: Site, user: Point, isStopped: boolean): void {
  if (last === undefined) return;
  const style = { size: BODY, isBold: true, colour: pleases(sheet, last) ? GOOD : BAD };
  const at = sheet.by(point(isStopped ? 108 : 76, user.y + 76), point(96, 122));
  const cause = isStopped && last.status !== undefined && isFollowed;
  const app =
    isGood(last) && last.pod !== last.places.at(-1) ? sheet.apps.of(last.pod)?.object.metadata.name : undefined;
  // The rules have changed since this answer, which would contradict them.
  const { backends = [] } = rules.find(({ verdict }) => verdict === 'wins') ?? {};
  const isBehind = (service: string): boolean => endpointsOf(sheet.state, service).some(({ pod }) => pod === last.pod);
  if (app !== undefined && !backends.some(({ service }) => isBehind(service))) return;
  const result = app !== undefined && app.length <= 12 ? TEXT.from(resultOf(last), app) : resultOf(last);
  const words = sheet.isNarrow && cause ? `${last.status}: ${TEXT.noRule}` : result;
  sheet.add(
    'result',
    text(
      at,
      words,
      sheet.isNarrow
        ? { ...style, width: 370, align: 'start' }
        : { ...style, width: isStopped ? 200 : 140, lines: isStopped ? 2 : 4, grows: 'down' },
    ),
  );
  if (cause && !sheet.isNarrow)
    sheet.add('cause', pill(shifted(at, 0, 62), TEXT.noRule, { width: 204, lines: 2, tone: 'bad' }));
}

/** The example's controller runs on the control plane. Here it has to run on the node at which the users come in. */
function installLine(node: string | undefined): string {
  if (node === undefined) return 'kubectl apply -f ~/examples/install/ingress-nginx.yaml';
  const move = `s|node-role.kubernetes.io/control-plane: .*|kubernetes.io/hostname: ${node}|`;
  return sh`sed ${move} ~/examples/install/ingress-nginx.yaml | kubectl apply -f -`;
}

function addControls(sheet: Sheet, site: Site): void {
  const { last, rules, object, proxy, gateway, users } = site;
  const host = last?.host || users?.spec.host || rules[0]?.host.replace('*', 'www') || 'localhost';
  const value = sheet.choice('url') ?? `${last?.isTls ? 'https' : 'http'}://${host}${last?.path || '/'}`;
  const bar = sheet.by(rect(8, 44, 532, 48), rect(8, 6, 464, 48));
  const acts = asking(sheet, site, value);
  field(sheet, 'url', bar, { label: TRAFFIC.address, value, size: TITLE, acts });
  const corner = sheet.by(point(948, 68), point(472, 82));
  const split = isHttpRoute(object) ? splitOf(object) : -1;
  if (proxy === undefined && gateway === undefined) {
    const entry = sheet.state.machine(users?.entry ?? '') ? users?.entry : workersOf(sheet)[0];
    const install = doing(typed(installLine(entry)));
    button(sheet, 'install', corner, TEXT.install, install, { isPrimary: true, align: 'end', width: 330 });
  } else if (last === undefined)
    button(sheet, 'send', corner, TEXT.send, doing(acts), { isPrimary: true, align: 'end' });
  else if (isHttpRoute(object) && split >= 0 && sheet.canAct) {
    const [first, second] = (object.spec.rules?.[split]?.backendRefs ?? []).map(({ weight = 1 }) => weight);
    const choices = WEIGHTS.map((weight) => {
      const changes = [100 - weight, weight].map((value, i) => ({
        op: 'add',
        path: `/spec/rules/${split}/backendRefs/${i}/weight`,
        value,
      }));
      const action = doing(patch(keyIn(object), changes, 'json'), 'weights');
      return {
        id: String(weight),
        caption: `${100 - weight}:${weight}`,
        isChosen: first === 100 - weight && second === weight,
        action,
      };
    });
    segments(sheet, 'weights', sheet.by(rect(648, 44, 300, 48), rect(206, 60, 266, 46)), choices);
    note(sheet, 'weights', sheet.by(point(798, 90), point(380, 104)), TEXT.tryWeights, {
      side: 'below',
      width: sheet.by(300, 190),
    });
  } else if (last.status !== undefined) {
    const words =
      isRedirect(site) && !last.isTls
        ? TEXT.tryTls
        : new Set(rules.map((one) => one.host)).size > 1
          ? TEXT.tryHost
          : TEXT.tryPath;
    if (words === TEXT.tryPath && addPaths(sheet, site, `${last.isTls ? 'https' : 'http'}://${host}`)) return;
    note(sheet, 'url', sheet.by(point(540, 68), point(340, 52)), words, {
      side: sheet.by('right', 'below'),
      width: 320,
    });
  }
}

/** Offers paths around the longest prefix, among them one that only looks like it, and says whether it did. */
function addPaths(sheet: Sheet, site: Site, origin: string): boolean {
  const [prefix = '/'] = site.rules
    .flatMap(({ match: { path } }) => (path?.type === 'PathPrefix' ? path.value.replace(/(.)\/$/, '$1') : []))
    .sort((one, other) => other.length - one.length);
  if (prefix === '/' || prefix.length > 6 || sheet.isNarrow || !sheet.canAct) return false;
  const choices = [`${prefix}/items`, '/cart', `${prefix}ary`].map((path) => ({
    id: path,
    caption: path,
    isChosen: path === site.last?.path,
    action: doing(asking(sheet, site, origin + path), 'url'),
  }));
  segments(sheet, 'path', rect(556, 44, 396, 48), choices);
  note(sheet, 'url', point(780, 88), TEXT.tryPaths, { side: 'below', width: 320 });
  return true;
}

function say(sheet: Sheet, site: Site): void {
  const { object, proxy, isFollowed, last, rules } = site;
  const winner = rules.find(({ verdict }) => verdict === 'wins');
  const names = listed(winner?.backends.map(({ service }) => splitKey(service).name) ?? []);
  const port = missingPortOf(sheet, site);
  if (!isFollowed)
    sheet.say(TEXT.leadUnread(object.kind, object.metadata.name), proxy ? TEXT.restIgnored : TEXT.restUnread);
  else if (last?.status === undefined) sheet.say(last ? TEXT.leadUnreached : TEXT.leadIdle, TEXT.restPaths);
  else if (winner === undefined) sheet.say(TEXT.leadNoRule(String(last.status)), TEXT.restNoRule);
  else if (isRedirect(site)) sheet.say(TEXT.leadRedirect(String(last.status)), TEXT.restRedirect);
  else if (last.status >= 500 && last.pod === last.places.at(-1))
    sheet.say(port ? TEXT.leadNoPort(names, port) : TEXT.leadNoPods(names), TEXT.restNoPods(String(last.status)));
  else
    sheet.say(
      TEXT.leadTo(names),
      winner.backends.length > 1 ? TEXT.restWeights : last.isTls ? TEXT.restTls : TEXT.restPaths,
    );
}
