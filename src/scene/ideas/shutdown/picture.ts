/** A deleted pod's app stops while requests are still sent to it, unless it waits. Two pods' ends are compared. */
import type { Act } from '../../../model/act.ts';
import type { Container, Deployment, Service } from '../../../model/api/generated/types.ts';
import { objectsOf } from '../../../model/cluster-state.ts';
import { traitsOf } from '../../../model/kinds.ts';
import type { Shutdown } from '../../../model/pictures/workloads.ts';
import { type App, keyOfObject, selects, templateOf } from '../../apps.ts';
import { SOFT } from '../../colours.ts';
import { centre, point, rect, right } from '../../geometry.ts';
import { doing, patch, remove } from '../kit/acts.ts';
import { button, note, toggle } from '../kit/controls.ts';
import { workersOf } from '../kit/nodes.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { appSubject } from '../kit/subjects.ts';
import { BODY, text } from '../kit/type.ts';
import { isActive, rollout } from '../kit/workloads.ts';
import { EXAMPLES, PAUSE, visitors } from './examples.ts';
import { addPanel, lostOf, seconds } from './panel.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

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
  const last = all.at(-1);
  const earlier = all.findLast(({ hasPreStop }) => hasPreStop !== last?.hasPreStop) ?? all.at(-2);
  const shown = [earlier, last].filter((one) => one !== undefined);
  const lengthMs = lengthOf(shown, sheet.state.now);
  const panelAt = (i: number) => ({
    ...{ index: i, lengthMs, colour: app.colour, hasService: service !== undefined },
    area: sheet.by(rect(2, 2 + i * 240, 956, 228), rect(2, 2 + i * 258, 476, 250)),
  });
  for (const [i, one] of shown.entries()) addPanel(sheet, panelAt(i), titleOf(one), one);
  const next = app.pods.find(isActive);
  if (shown.length < 2 && next !== undefined) {
    const panel = panelAt(shown.length);
    const answered = (sheet.ask('requests', { pod: keyOfObject(next), most: 40 }) ?? []).filter(
      ({ end }) => end === 'answered',
    );
    const requests = answered.map(({ sentAt }) => ({ sentAt, endedAt: sentAt, isLost: false }));
    addPanel(sheet, panel, TEXT.next(hasPause(next.spec.containers[0])), undefined, requests);
    const at = point(right(panel.area) - sheet.by(280, 165), centre(panel.area).y + 26);
    const isReplacing = app.pods.filter(isActive).length > ((app.object as Deployment).spec.replicas ?? Infinity);
    if (service)
      sheet.add(
        'question',
        text(at, isReplacing ? TEXT.starting : TEXT.question, {
          width: sheet.by(480, 280),
          size: BODY,
          colour: SOFT,
          lines: 3,
        }),
      );
  } else if (shown.length === 0) sheet.lacks(TEXT.noPod(name));
  addControls(sheet, app, service);
  describe(sheet, last);
}

const hasPause = (container: Container | undefined): boolean => container?.lifecycle?.preStop !== undefined;

function titleOf({ hasPreStop, wasKilled, deletedAt, exitedAt = Infinity }: Shutdown): string {
  if (wasKilled) return TEXT.titles.killed;
  if (hasPreStop) return TEXT.titles.pause;
  return exitedAt - deletedAt < 500 ? TEXT.titles.plain : TEXT.titles.stopping;
}

/** It doubles when more is needed, so that the scale seldom changes. */
function lengthOf(shown: readonly Shutdown[], now: number): number {
  const needs = shown.map(({ deletedAt, exitedAt = now, endpoint, wasKilled }) =>
    Math.max((exitedAt - deletedAt) * (wasKilled ? 1.9 : 1.15), (endpoint?.reroutedAt ?? 0) - deletedAt),
  );
  return 3_200 * 2 ** Math.ceil(Math.log2(Math.max(1, ...needs.map((ms) => ms / 3_200))));
}

function addControls(sheet: Sheet, app: App, service: Service | undefined): void {
  const [container] = templateOf(app.object)?.spec.containers ?? [];
  const pod = app.pods.find(isActive);
  if (pod === undefined) return;
  const hasRollouts = traitsOf(app.object.kind).hasRollouts === true;
  const [node] = workersOf(sheet);
  const isAsked = sheet.state.users.some(
    ({ isAsking, spec, service: key }) => isAsking && !spec.times && sheet.apps.of(key) === app,
  );
  const requests: Act[] = service && node && !isAsked ? [visitors(keyOfObject(service), node)] : [];
  const replace = hasRollouts ? rollout('restart', app.key) : remove(keyOfObject(pod));
  const at = sheet.by(point(956, 508), point(476, 622));
  const caption = hasRollouts ? TEXT.replace : TEXT.delete;
  const area = button(sheet, 'replace', at, caption, doing([...requests, replace], 'replace'), {
    isPrimary: true,
    align: 'end',
    width: 280,
  });
  note(sheet, 'replace', point(area.x, at.y), TEXT.tryIt, { side: 'left', width: 180 });
  // A hook of the user's own is not ours to remove.
  const preStop = container?.lifecycle?.preStop;
  if (!hasRollouts || container === undefined || (preStop && !preStop.sleep) || !sheet.canAct) return;
  const containers = [{ name: container.name, lifecycle: preStop ? { preStop: null } : PAUSE }];
  const change = doing([...requests, patch(app.key, { spec: { template: { spec: { containers } } } })]);
  toggle(sheet, 'pause', sheet.by(point(8, 508), point(8, 556)), preStop !== undefined, TEXT.pause, change, 460);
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
