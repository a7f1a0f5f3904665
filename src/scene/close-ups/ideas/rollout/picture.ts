/** A rolling update replaces pods a few at a time, and goes on only when the new ones are ready. */

import type { Deployment, Pod } from '../../../../model/api/generated/types.ts';
import type { Rollout, RolloutStep } from '../../../../model/pictures/workloads.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import type { App } from '../../../kit/apps.ts';
import { BAD, GOOD, INK } from '../../../kit/colours.ts';
import { point, rect, right } from '../../../kit/geometry.ts';
import { doing } from '../../../kit/sheet/acts.ts';
import { button, note, segments, wasTried } from '../../../kit/sheet/controls.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { appSubject } from '../../../kit/sheet/subjects.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { isActive, rollout as rolloutCommand } from '../../../kit/sheet/workloads.ts';
import { EXAMPLES, setImage } from './examples.ts';
import { addDeployment } from './limits.ts';
import { type Phase, phaseOf, tilesOf, total, wantedRevision } from './progress.ts';
import { addRows } from './rows.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

const OTHER_KINDS = ['StatefulSet', 'DaemonSet'];
const BROKEN = '3.0';
const TAGS = ['1.0', '1.1', BROKEN];

function draw(sheet: Sheet): void {
  const app = appSubject(sheet, TEXT.lack, ({ object: { kind }, revisions }) =>
    kind === 'Deployment' ? 2 + revisions.length : OTHER_KINDS.includes(kind),
  );
  if (app === undefined) return;
  const { namespace = '', name } = app.object.metadata;
  if (app.object.kind !== 'Deployment') {
    sheet.lacks(TEXT.otherKind(app.object.kind, name));
    return;
  }
  const deployment = app.object as Deployment;
  const users = sheet.state.users.findLast(
    ({ service, isScript }) => !isScript && sheet.apps.of(service) === app,
  )?.name;
  addQuestion(sheet, TEXT.question);
  const rollout = sheet.ask('rollout', { namespace, name, users });
  if (!rollout || rollout.versions.length === 0) {
    sheet.say(TEXT.say.idle);
    return;
  }
  const phase = phaseOf(deployment, rollout);
  const tiles = tilesOf(sheet, app, rollout);
  addRows(sheet, app, rollout, tiles, users);
  const [words, colour] = describe(
    sheet,
    deployment,
    rollout,
    phase,
    tiles[rollout.wanted]?.word ?? TEXT.revision(wantedRevision(rollout)),
  );
  const next = phase === 'done' ? [updateOf(app)] : [];
  addDeployment(sheet, deployment, rollout.steps.at(-1) as RolloutStep, { phase, words, colour, next });
  addControls(sheet, app, phase, rollout);
}

const containerOf = ({ object }: App) => (object as Deployment).spec.template.spec?.containers[0];

/** Only the shop has versions that the picture knows. Any other app gets new pods of the same image. */
const shopTag = (app: App): string | undefined => /^orrery\/shop:(.+)/.exec(containerOf(app)?.image ?? '')?.[1];

const updateOf = (app: App): Act =>
  shopTag(app)
    ? setImage(shopTag(app) === '1.1' ? '1.0' : '1.1', app.key, containerOf(app)?.name)
    : rolloutCommand('restart', app.key);

function addControls(sheet: Sheet, app: App, phase: Phase, { versions }: Rollout): void {
  if (!sheet.canAct) return;
  const own = shopTag(app);
  const y = 78;
  const isStuck = phase === 'stuck' || phase === 'overdue';
  let end = 0;
  if (own === undefined) {
    const options = { align: 'start', isPrimary: phase === 'idle' } as const;
    end = right(button(sheet, 'update', point(8, y), TEXT.update, doing(updateOf(app), 'update'), options));
  } else if (TAGS.some((tag) => sheet.offers(`version/${tag}`))) {
    const area = rect(sheet.by(120, 6), y - 25, sheet.by(400, 320), 50);
    end = right(area);
    if (!sheet.isNarrow)
      sheet.add(
        'version-name',
        text(point(8, y), TEXT.version, { width: 106, size: BODY, isBold: true, align: 'start' }),
      );
    const all = TAGS.map((tag) => ({
      id: tag,
      caption: tag === BROKEN ? TEXT.broken(tag) : ` ${tag} `,
      isChosen: tag === own,
      action: doing(
        setImage(tag, app.key, containerOf(app)?.name),
        tag === BROKEN ? 'break' : phase === 'done' ? 'again' : 'update',
      ),
    }));
    segments(sheet, 'version', area, all);
  }
  if (versions.length > 1 && (isStuck || own === undefined)) {
    const undoing = doing(rolloutCommand('undo', app.key));
    button(sheet, 'undo', point(end + 8, y), TEXT.undo, undoing, { align: 'start', isPrimary: isStuck, width: 144 });
    return;
  }
  const [at, side] = sheet.by([point(end + 2, y), 'right'] as const, [point(end / 2, y + 25), 'below'] as const);
  if (phase === 'idle') note(sheet, 'update', at, own ? TEXT.tryVersion : TEXT.tryUpdate, { side, width: 420 });
  else if (phase !== 'done' || sheet.isNarrow) return;
  else if (own && !wasTried(sheet, 'break')) note(sheet, 'break', at, TEXT.tryBroken, { side, width: 420 });
}

/** Says the sentence, and returns what the Deployment is doing with its colour. */
function describe(
  sheet: Sheet,
  { spec }: Deployment,
  { steps, wanted }: Rollout,
  phase: Phase,
  version: string,
): [string, string] {
  const { head, say } = TEXT;
  const hasLost = steps.slice(1).some(({ failed }) => failed > 0);
  const hasProbe = spec.template.spec?.containers.some(({ readinessProbe }) => readinessProbe);
  if (phase === 'stuck' || phase === 'overdue') {
    sheet.say(say.stuck(version), phase === 'overdue' ? say.overdue : say.noRollback);
    return [head.stuck(version), BAD];
  }
  if (phase === 'idle' || phase === 'paused') {
    sheet.say(say[phase]);
    return [phase === 'idle' ? head.idle(spec.replicas ?? 1) : head.paused, INK];
  }
  if (spec.strategy?.type === 'Recreate') {
    sheet.say(say.recreate);
    return [head.recreate, hasLost ? BAD : INK];
  }
  // Requests are also lost to old pods that are stopping, and no probe helps against that.
  const hasNewPodFailed = sheet.state.users.some(({ endpoints }) =>
    endpoints.some(
      ({ pod, refused, lost, failed }) =>
        refused + lost + failed > 0 && [sheet.state.object<Pod>(pod ?? '')].some((one) => one && isActive(one)),
    ),
  );
  if (hasLost && !hasProbe && hasNewPodFailed) {
    sheet.say(say.lost, say.noProbe);
    return [head.noProbe, BAD];
  }
  // Without this pause some requests would fail, as the picture of a shutdown shows.
  const pause = spec.template.spec?.containers[0]?.lifecycle?.preStop?.sleep?.seconds;
  sheet.say(say[phase](version), hasLost ? say.lost : pause && phase === 'done' ? TEXT.pause(pause) : say.rule);
  const now = steps.at(-1) as RolloutStep;
  const { ready = 0, starting = 0 } = now.pods[wanted] ?? {};
  const isBlocked = starting > 0 && total(now) > ready + starting;
  if (phase === 'rolling')
    return [isBlocked ? (now.maxUnavailable === 0 ? head.oneByOne : head.blocked) : head.rolling, INK];
  const seconds = Math.round(((steps.at(-1)?.at ?? 0) - (steps[0]?.at ?? 0)) / 1000);
  return [head.done(version, seconds), GOOD];
}
