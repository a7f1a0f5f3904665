import type { Deployment, Service } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { traitsOf } from '../../../../model/objects/kinds.ts';
import { servingContainer } from '../../../../model/pictures/serving-container.ts';
import type { Shutdown } from '../../../../model/pictures/workloads.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import { type App, selects, templateOf } from '../../../kit/apps.ts';
import { BAD, GOOD, OUTLINE, SOFT } from '../../../kit/colours.ts';
import { point } from '../../../kit/geometry.ts';
import { wasTried } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { appSubject, fittest } from '../../../kit/sheet/subjects.ts';
import { BODY, HUGE, TITLE, text } from '../../../kit/sheet/type.ts';
import { isActive } from '../../../kit/sheet/workloads.ts';
import { secretsIn } from '../../../kit/staging.ts';
import { addReplace, addWait, sleepOf } from './controls.ts';
import { EXAMPLES } from './examples.ts';
import { addPanel, lostOf, seconds, timelineOf } from './panel.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

const RECENT_MS = 30_000;

function draw(sheet: Sheet): void {
  const services = objectsOf<Service>(sheet.state, sheet.state.keysOfKind('Service'));
  const serviceOf = (app: App): Service | undefined => services.find((one) => selects(one, app));
  const app = appSubject(
    sheet,
    TEXT.lack,
    (one) => traitsOf(one.object.kind).pods !== 'to-completion' && (serviceOf(one) ? 2 : 1),
  );
  if (app === undefined) return;
  const service = serviceOf(app);
  const { namespace = '', name } = app.object.metadata;
  const labels = templateOf(app.object)?.metadata?.labels ?? {};
  const all =
    sheet.ask('shutdowns', { namespace, prefix: name.slice(0, 52), labels, service: service?.metadata.name }) ?? [];
  const container = servingContainer(templateOf(app.object)?.spec.containers ?? [], service?.spec);
  const pods = app.pods.filter(isActive);
  const isReplacing = pods.length > ((app.object as Deployment).spec?.replicas ?? Infinity);
  // The engine forgets old requests, and a pod without them would seem to have lost none.
  const known = all.filter(
    ({ deletedAt, requests }) =>
      sheet.state.now - deletedAt < RECENT_MS || requests.some(({ sentAt }) => sentAt < deletedAt),
  );
  const latest = known.at(-1);
  // After the reader's change, a pod with the earlier setting ends first.
  const hasOtherPause = latest !== undefined && latest.sleepSeconds !== sleepOf(container) && !latest.wasKilled;
  const isOutdated = hasOtherPause && wasTried(sheet, 'wait');
  const isOfEarlierStop = hasOtherPause && latest.deletedAt < (secretsIn(sheet.focus).before ?? 0);
  const present = isOutdated || isOfEarlierStop || (isReplacing && latest?.exitedAt !== undefined) ? undefined : latest;
  // A figure has time for one race: the first, or one that has cost more.
  const shown = sheet.choice('pod') === 'worst' ? fittest(known, (one) => 1 + lostOf(one)) : present;
  const [next] = pods;
  if (shown === undefined && next === undefined) {
    sheet.lacks(TEXT.noPod(name));
    return;
  }
  addQuestion(sheet, TEXT.question);
  const timeline = timelineOf(sheet, lengthOf(shown, sheet.state.now));
  if (shown) addPanel(sheet, timeline, app, shown.endpoint !== undefined, shown);
  else if (next) {
    const requests = (sheet.ask('requests', { pod: keyIn(next), most: 40 }) ?? [])
      .filter(({ end }) => end === 'answered')
      .map(({ sentAt }) => ({ sentAt, endedAt: sentAt, isLost: false }));
    addPanel(sheet, timeline, app, service !== undefined, undefined, requests);
    const from = timeline.xOf(0) + 20;
    const words = isOutdated ? TEXT.preparing : isReplacing ? TEXT.starting : '';
    const at = point((from + timeline.end) / 2, (timeline.routingY + timeline.appY) / 2);
    const future = around(at, timeline.end - from, timeline.appY - timeline.routingY + 56);
    sheet.add('next', [
      box(future, { radius: 18, stroke: OUTLINE, isDashed: true }),
      words === ''
        ? glyph(at, GLYPHS.question, 90, OUTLINE)
        : text(at, words, { width: future.width - 20, size: TITLE, colour: SOFT, lines: 3 }),
    ]);
  }
  const setting = shown ? shown.sleepSeconds : sleepOf(container);
  const place = known.findLastIndex(({ sleepSeconds }) => sleepSeconds !== setting);
  // The last pod with the earlier setting only made way for the new one. The reader has watched the one before it.
  const watched = known[place - 1];
  const last = known[place];
  const earlier = watched?.sleepSeconds === last?.sleepSeconds ? watched : last;
  addVerdict(sheet, shown, earlier);
  addReplace(sheet, app, service);
  if (latest?.exitedAt !== undefined || known.length > 1 || wasTried(sheet, 'wait'))
    addWait(sheet, app, service, container, timeline, shown === undefined);
  describe(sheet, shown);
}

/** It doubles when more is needed, so that the scale seldom changes. */
function lengthOf(shown: Shutdown | undefined, now: number): number {
  const { deletedAt = now, exitedAt = now, endpoint, wasKilled } = shown ?? {};
  const needed = Math.max((exitedAt - deletedAt) * (wasKilled ? 1.3 : 1), (endpoint?.reroutedAt ?? 0) - deletedAt);
  return 3_600 * 2 ** Math.ceil(Math.log2(Math.max(1, needed / 3_600)));
}

function addVerdict(sheet: Sheet, shown: Shutdown | undefined, earlier: Shutdown | undefined): void {
  const at = sheet.by(point(950, 474), point(474, 544));
  const style = { width: sheet.by(460, 468), align: 'end' } as const;
  if (shown !== undefined) {
    const { exitedAt, deletedAt, endpoint, wasKilled, requests } = shown;
    const lost = lostOf(shown);
    const isOver = exitedAt !== undefined && endpoint?.reroutedAt !== undefined && requests.length > 0;
    const words =
      wasKilled && lost === 0
        ? TEXT.killed(seconds((exitedAt ?? 0) - deletedAt))
        : lost > 0 || isOver
          ? TEXT.lost(lost)
          : '';
    const colour = lost > 0 || wasKilled ? BAD : GOOD;
    sheet.add('verdict', text(at, words, { ...style, size: sheet.by(HUGE, TITLE), isBold: true, colour }));
  }
  if (earlier?.sleepSeconds !== undefined && earlier.requests.length > 0) {
    const words = TEXT.earlier(earlier.sleepSeconds, lostOf(earlier));
    sheet.add('earlier', text(shifted(at, 0, 42), words, { ...style, size: BODY, colour: SOFT }));
  }
}

function describe(sheet: Sheet, last: Shutdown | undefined): void {
  const { say } = TEXT;
  if (last === undefined) sheet.say(say.none);
  else if (last.wasKilled) sheet.say(say.killed(seconds(last.graceMs)), say.usualGrace);
  else if (last.exitedAt === undefined) sheet.say(say.terminating, last.endpoint ? say.listed : '');
  else if (lostOf(last) > 0) sheet.say(say.lost(lostOf(last)), last.hasPreStop ? '' : say.advice);
  else
    sheet.say(
      last.hasPreStop ? say.paused : say.exited(seconds(last.exitedAt - last.deletedAt)),
      last.endpoint ? say.listed : '',
    );
}
