/** One request on its way: a name becomes an address, a Service takes it on one port and forwards it to another. */

import { keyIn } from '../../../../model/objects/keys.ts';
import type { PastRequest } from '../../../../model/pictures/past.ts';
import { isGood } from '../../../../model/traffic/served.ts';
import { translatedOutput } from '../../../../words/output.ts';
import { BAD, BAD_SURFACE, GOOD, INK, OUTLINE, SOFT, SURFACE } from '../../../kit/colours.ts';
import { centre, type Point, point, rect, right } from '../../../kit/geometry.ts';
import { doing } from '../../../kit/sheet/acts.ts';
import { TRAY } from '../../../kit/sheet/colours.ts';
import { button, note, wasTried } from '../../../kit/sheet/controls.ts';
import { box, line, shifted } from '../../../kit/sheet/marks.ts';
import { shortPodName } from '../../../kit/sheet/pods.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { cross, pill, pipe, thinLine, tick } from '../../../kit/sheet/shapes.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { addCurl, addSender, REQUEST, resultOf, senderName, urlOf } from '../../../kit/sheet/traffic.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { isFar } from '../../../kit/staging.ts';
import { EXAMPLES } from './examples.ts';
import { layoutOf, wayIn, wayOn, wayStraight } from './layout.ts';
import { addPods, type Door } from './pods.ts';
import { addAbsentService, addService, hidesPorts } from './service.ts';
import { TEXT } from './text.ts';
import { podOf, stageOf, type Trip, tripOf } from './trip.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const trip = tripOf(sheet);
  if (trip === undefined) return;
  const { last, stage, service, sender } = trip;
  const places = layoutOf(sheet);
  if (!sheet.isNarrow) addQuestion(sheet, TEXT.question, 700);
  addTerminal(sheet, trip);
  addSender(sheet, sender, places.sender, sheet.by(96, 76));
  sheet.add(
    'sender-name',
    senderName(sheet.by(shifted(places.senderName, 76), places.senderName), sender, {
      width: sheet.by(150, 300),
      align: 'start',
    }),
  );
  if (last !== undefined && (last.names !== undefined || stage === 'name')) addDns(sheet, last, stage === 'name');
  const isTurnedAway = stage === 'before' || stage === 'port';
  const way = isTurnedAway
    ? wayIn(sheet, deadEnd(sheet, trip))
    : [...wayIn(sheet), stage === 'pods' || service || trip.pods.length > 0 ? places.targetPort : places.port];
  const isIdle = stage === undefined || stage === 'name' || trip.isOutdated;
  const isStraight = service === undefined && trip.pods.some((pod) => last && keyIn(pod) === podOf(last));
  if (!isStraight || isTurnedAway)
    sheet.lines('in', isIdle ? service && thinLine(way) : pipe(way, isTurnedAway || stage === 'pods' ? BAD : REQUEST));
  if (service !== undefined) addService(sheet, service, trip.port);
  else if (last === undefined ? trip.app : stage === 'name' && trip.app?.object.metadata.name === last.host)
    addAbsentService(sheet);
  else if (!isIdle && !isTurnedAway)
    sheet.add(
      'direct',
      text(shifted(centre(places.service), 0, sheet.by(0, -10)), TEXT.direct(trip.pods.length), {
        width: 320,
        lines: 2,
        size: BODY,
        colour: SOFT,
      }),
    );
  if (last !== undefined && !isTurnedAway && last.port === trip.port?.nodePort)
    sheet.add(
      'node-port',
      pill(sheet.by(point(490, 104), point(330, 180)), TEXT.nodePort(String(last.port)), { width: 290 }),
    );
  else if (service?.spec?.clusterIP !== undefined && !sheet.isNarrow && !hidesPorts(sheet))
    sheet.add(
      'address',
      text(point(450, 111), service.spec.clusterIP, { width: 320, size: BODY, isMono: true, isName: true }),
    );
  const doors = addPods(sheet, trip);
  const isRefused = isTurnedAway || (stage === 'pods' && !trip.isOutdated);
  if (isRefused) sheet.add('cross', cross(stage === 'pods' ? shifted(places.fork, 2) : deadEnd(sheet, trip)));
  if (last !== undefined && (isRefused || stage === 'way')) addCause(sheet, trip, last);
  for (const request of trip.requests)
    if (request.sender === sender) sheet.bead(request, beadWay(sheet, trip, request, doors), REQUEST);
  addNote(sheet, trip, doors);
  say(sheet, trip);
}

/** A request that is turned away ends in front of the Service, or halfway to the pods where there is none. */
const deadEnd = (sheet: Sheet, { service }: Trip): Point => layoutOf(sheet)[service ? 'gate' : 'targetPort'];

function beadWay(sheet: Sheet, trip: Trip, request: PastRequest, doors: ReadonlyMap<string, Door>): Point[] {
  const stage = stageOf(sheet, request);
  const door = doors.get(podOf(request) ?? '');
  const { sender, fork } = layoutOf(sheet);
  if (stage === 'name') return [sender, dnsEnd(sheet)];
  if (stage === 'before' || stage === 'port') return wayIn(sheet, deadEnd(sheet, trip));
  if (door && trip.service === undefined) return wayStraight(sheet, door.at);
  return [...wayIn(sheet), ...(door ? wayOn(sheet, door.at) : [layoutOf(sheet).targetPort, fork])];
}

function dnsEnd(sheet: Sheet): Point {
  const { dns, sender } = layoutOf(sheet);
  return sheet.by(point(sender.x, dns.y + dns.height), point(dns.x, sender.y));
}

function addDns(sheet: Sheet, { host, lookUp, failure }: PastRequest, isUnknown: boolean): void {
  const { dns: usual, sender } = layoutOf(sheet);
  // Without ports, the Service's address stands inside it, which leaves room above.
  const isLarge = hidesPorts(sheet) && !sheet.isNarrow;
  const dns = isLarge ? { ...usual, width: 460, height: 86 } : usual;
  const [size, offset] = isLarge ? [30, 19] : [BODY, 16];
  const at = centre(dns);
  const width = dns.width - 16;
  const heading = !isUnknown
    ? TEXT[isFar(sheet.focus) ? 'coreDns' : 'dns']
    : failure?.because === 'no-name' && !lookUp?.rcode
      ? TEXT.dnsUnknown
      : TEXT.dnsSilent;
  const address = lookUp?.records[0];
  // The command already shows a name that is too long to stand beside its address.
  const answers = [`${host} → ${address ?? '?'}`, address ?? host].map((words) =>
    text(shifted(at, 0, offset), words, { width, size, isMono: true, isName: true }),
  );
  const way = [sender, dnsEnd(sheet)];
  sheet.lines('to-dns', isUnknown ? pipe(way, BAD) : line(way, { stroke: SOFT, isDotted: true, strokeWidth: 4 }));
  sheet.add('dns', [
    box(dns, { radius: 18, fill: isUnknown ? BAD_SURFACE : SURFACE, stroke: isUnknown ? BAD : OUTLINE }),
    text(shifted(at, 0, -offset), heading, { width, isBold: true, size, colour: isUnknown ? BAD : INK }),
    answers.find(([mark]) => mark?.wholeName === undefined) ?? answers[0],
    isUnknown && cross(shifted(dnsEnd(sheet), sheet.by(0, -18), sheet.by(18, 0))),
  ]);
}

function addTerminal(sheet: Sheet, trip: Trip): void {
  const { last, sender, service, port } = trip;
  const { terminal, sender: from } = layoutOf(sheet);
  sheet.backdrop('terminal', box(terminal, { radius: 18, fill: TRAY, stroke: OUTLINE }));
  if (!sheet.isNarrow)
    sheet.lines('typed-by', line([from, point(from.x, terminal.y)], { stroke: OUTLINE, strokeWidth: 3 }));
  const { name, namespace } = service?.metadata ?? {};
  const own = sender.startsWith('Pod/')
    ? sender.startsWith(`Pod/${namespace}/`)
      ? name
      : `${name}.${namespace}`
    : service?.spec?.clusterIP;
  // Port 80 is written out, so that it can be compared with the Service's.
  const sent = last && (last.port === 80 && last.path === '/' && !last.isTls ? `${last.host}:80` : urlOf(last));
  const url = sent ?? (service ? `${own}:${port?.port}` : (trip.app?.object.metadata.name ?? ''));
  addCurl(sheet, rect(terminal.x + 16, terminal.y + 12, terminal.width - 30, 48), sender, trip, url);
  const at = point(terminal.x + 32, terminal.y + terminal.height - sheet.by(32, 26));
  if (last === undefined) {
    const asking = doing({ act: 'ask', users: { from: sender, to: `http://${url}` } });
    if (!sheet.offers('send'))
      sheet.add(
        'result',
        text(shifted(at, -16), TEXT.notSent, { width: terminal.width - 32, size: BODY, align: 'start', colour: SOFT }),
      );
    else if (url !== '')
      button(sheet, 'send', point(right(terminal) - 14, at.y), TEXT.send, asking, { isPrimary: true, align: 'end' });
    return;
  }
  const body = translatedOutput(last.body?.split('\n')[0]?.trim() ?? '');
  const isSilent = last.status === undefined && last.failure?.because !== 'no-name' && !sheet.isNarrow;
  const result = isSilent ? TEXT.unanswered(resultOf(last), last.end === 'lost') : resultOf(last);
  const words = trip.isOutdated ? TEXT.earlier(resultOf(last)) : body ? `${result}: ${body}` : result;
  // A long answer first loses its remarks in brackets, and then whole words.
  const brief = words.length > 34 ? words.replace(/ \(.*/, '') : words;
  const shown = brief.length > 34 ? `${brief.slice(0, 33).replace(/ \S{0,12}$/, '')}…` : brief;
  sheet.add(
    'result',
    [
      !trip.isOutdated && (isGood(last) ? tick : cross)(at),
      text(shifted(at, 28), shown, {
        width: terminal.width - 72,
        size: 23,
        isBold: true,
        isName: true,
        align: 'start',
        colour: trip.isOutdated ? SOFT : isGood(last) ? GOOD : BAD,
      }),
    ],
    { tooltip: words },
  );
}

const causeOf = ({ stage }: Trip, { failure, port }: PastRequest): string =>
  stage === 'port'
    ? TEXT.noPort(String(port))
    : stage === 'pods'
      ? TEXT.noneReady
      : TEXT.cause((failure?.because ?? '').replaceAll('-', '_'));

function addCause(sheet: Sheet, trip: Trip, last: PastRequest): void {
  const { cause, fork } = layoutOf(sheet);
  const isLate = trip.stage === 'pods' || trip.stage === 'way' || trip.service === undefined;
  const at = isLate
    ? sheet.by(point(fork.x - 6, trip.service ? 352 : 320), point(8, trip.stage === 'way' ? 428 : 432))
    : sheet.by(shifted(cause, 100), cause);
  sheet.add(
    'cause',
    pill(at, causeOf(trip, last), {
      tone: 'bad',
      width: sheet.by(440, 350),
      align: isLate ? sheet.by('end', 'start') : 'start',
    }),
  );
}

function addNote(sheet: Sheet, { stage, last, service, port }: Trip, doors: ReadonlyMap<string, Door>): void {
  const places = layoutOf(sheet);
  const open = last && doors.get(podOf(last) ?? '')?.listensOn;
  if (service === undefined || last === undefined) return;
  const below = { side: 'below', width: 260 } as const;
  if (stage === 'door' && open !== undefined)
    note(sheet, 'open-port', shifted(places.targetPort, 0, 25), TEXT.tryPort, below);
  else if (stage === 'app' && sheet.choice('tried/url') === undefined && sheet.choice('tried/port') === undefined) {
    const name = wasTried(sheet, 'targetPort') ? 'port' : 'targetPort';
    note(sheet, name, shifted(places[name], 0, 25), TEXT.tryAnother, below);
  } else if (stage === 'name' || (stage === 'port' && port !== undefined)) {
    const { name } = service.metadata;
    const wanted = port?.port === 80 ? name : `${name}:${port?.port}`;
    const target = sheet.by(
      point(right(places.terminal) - 70, places.terminal.y + 62),
      point(360, places.terminal.y + 62),
    );
    if (wanted.length < 10 && last.sender.startsWith(`Pod/${service.metadata.namespace}/`))
      note(sheet, 'url', target, TEXT.tryName(wanted), { side: 'below', width: 200 });
  }
}

function say(sheet: Sheet, trip: Trip): void {
  const { last, stage } = trip;
  if (last === undefined) sheet.say(TEXT.idle, TEXT.idleRest);
  else if (trip.isOutdated && trip.service === undefined) sheet.say(TEXT.leadGone, TEXT.restOutdated);
  else if (trip.isOutdated && stage === 'pods') sheet.say(TEXT.leadReady, TEXT.restOutdated);
  else if (trip.isOutdated) sheet.say(trip.isRedirected ? TEXT.leadRedirected : TEXT.leadOutdated, TEXT.restOutdated);
  else if (stage === 'app' && podOf(last) !== undefined)
    sheet.say(
      TEXT.leadAnswer(shortPodName(podOf(last) ?? ''), String(last.status)),
      trip.service ? TEXT.restService : TEXT.restDirect,
    );
  else if (stage === 'app') sheet.say(TEXT.leadOther(String(last.status)), TEXT.restDirect);
  else if (stage === 'door')
    sheet.say(TEXT.leadDoor(String(last.lastPort)), trip.service ? TEXT.restDoor : TEXT.restDirect);
  else if (stage === 'name')
    sheet.say(TEXT.leadName(last.host), last.sender.startsWith('Pod/') ? TEXT.restName : TEXT.restNameOutside);
  else sheet.say(TEXT.leadStopped(causeOf(trip, last)), TEXT.rest(stage ?? ''));
}
