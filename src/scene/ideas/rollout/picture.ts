/** A rolling update replaces pods a few at a time, and goes on only when the new ones are ready. */
import type { Act } from '../../../model/act.ts';
import type { Deployment } from '../../../model/api/generated/types.ts';
import type { Rollout } from '../../../model/pictures/workloads.ts';
import type { App } from '../../apps.ts';
import { BAD, GOOD, INK } from '../../colours.ts';
import { bottom, centre, point, right } from '../../geometry.ts';
import { doing } from '../kit/acts.ts';
import { button, note } from '../kit/controls.ts';
import { pill } from '../kit/shapes.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { appSubject } from '../kit/subjects.ts';
import { TITLE, text } from '../kit/type.ts';
import { rollout as rolloutCommand } from '../kit/workloads.ts';
import { addColumns, addRequests, type Chart, chartOf } from './chart.ts';
import { EXAMPLES, setImage } from './examples.ts';
import { addLimits } from './limits.ts';
import { type Phase, phaseOf, tilesOf } from './progress.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const app = appSubject(
    sheet,
    TEXT.lack,
    ({ object, revisions }) => object.kind === 'Deployment' && 1 + revisions.length,
  );
  if (app === undefined) return;
  const deployment = app.object as Deployment;
  const { namespace = '', name } = deployment.metadata;
  const users = sheet.state.users.findLast(
    ({ service, isScript }) => !isScript && sheet.apps.of(service) === app,
  )?.name;
  const rollout = sheet.ask('rollout', { namespace, name, users });
  if (!rollout) {
    addHeadline(sheet, TEXT.head.idle(name), INK);
    sheet.say(TEXT.say.idle);
    return;
  }
  const phase = phaseOf(deployment, rollout);
  const isOver = phase === 'idle' || phase === 'done';
  const tiles = tilesOf(app, rollout);
  const chart = chartOf(sheet, rollout.steps, !isOver);
  addColumns(sheet, chart, tiles, rollout.wanted, !isOver);
  addRequests(sheet, chart);
  addLimits(sheet, chart, deployment, isOver ? [updateOf(app)] : []);
  addControls(sheet, app, phase, rollout);
  describe(sheet, deployment, rollout, phase, chart, tiles[rollout.wanted]?.word ?? '');
}

const imageOf = ({ object }: App): string => (object as Deployment).spec.template.spec?.containers[0]?.image ?? '';
const isShop = (app: App): boolean => imageOf(app).startsWith('orrery/shop:');

/** Only the shop has versions that the picture knows. Any other app gets new pods of the same image. */
const updateOf = (app: App): Act =>
  isShop(app) ? shopVersion(app, imageOf(app).endsWith(':1.1') ? '1.0' : '1.1') : rolloutCommand('restart', app.key);

const shopVersion = ({ key, object }: App, tag: string): Act =>
  setImage(tag, key, (object as Deployment).spec.template.spec?.containers[0]?.name);

function addControls(sheet: Sheet, app: App, phase: Phase, { versions }: Rollout): void {
  const [y, align] = [sheet.by(514, 586), 'start'] as const;
  const isStuck = phase === 'stuck' || phase === 'overdue';
  const update = button(sheet, 'update', point(sheet.by(262, 4), y), TEXT.update, doing(updateOf(app), 'update'), {
    align,
    isPrimary: phase === 'idle',
  });
  const undoing = doing(rolloutCommand('undo', app.key), 'undo');
  const undo =
    versions.length > 1
      ? button(sheet, 'undo', point(right(update) + 8, y), TEXT.undo, undoing, { align, isPrimary: isStuck })
      : update;
  const breaking = doing(shopVersion(app, '3.0'), 'break');
  const broken = isShop(app)
    ? button(sheet, 'break', point(right(undo) + 8, y), TEXT.broken, breaking, { align })
    : undefined;
  const [name, target, words] =
    phase === 'idle' ? ['update', update, TEXT.tryUpdate] : phase === 'done' ? ['break', broken, TEXT.tryBroken] : [];
  if (name === undefined || target === undefined || words === undefined) return;
  const side = sheet.by(name === 'update' ? 'left' : 'right', 'below');
  const at = sheet.by(point(side === 'left' ? target.x : right(target), y), point(centre(target).x, bottom(target)));
  note(sheet, name, at, words, { side, width: sheet.by(side === 'left' ? 250 : 944 - at.x, 300) });
}

function addHeadline(sheet: Sheet, words: string, colour: string): void {
  const style = { width: sheet.width - 16, size: TITLE, isBold: true, lines: sheet.by(1, 2), colour, isName: true };
  sheet.add('headline', text(point(sheet.width / 2, sheet.by(24, 36)), words, style));
}

function describe(
  sheet: Sheet,
  { metadata, spec }: Deployment,
  { steps }: Rollout,
  phase: Phase,
  chart: Chart,
  version: string,
): void {
  const { head, say } = TEXT;
  const isRecreate = spec.strategy?.type === 'Recreate';
  const hasLost = steps.slice(1).some(({ failed }) => failed > 0);
  const hasProbe = spec.template.spec?.containers.some(({ readinessProbe }) => readinessProbe);
  if (phase === 'stuck' || phase === 'overdue') {
    addHeadline(sheet, head.stuck(version), BAD);
    sheet.say(say.stuck(version), phase === 'overdue' ? say.overdue : say.noRollback);
    const from = (chart.columns.at(-1)?.x ?? 0) + chart.pitch / 2 + 6;
    const width = right(chart.area) - chart.pitch - 6 - from;
    const at = point(from + width / 2, bottom(chart.area) - 70);
    if (width > 180)
      sheet.add('stuck', pill(at, TEXT.noRollback, { width: Math.min(width, 210), lines: 4, tone: 'bad' }), {
        layer: 'control',
      });
  } else if (phase === 'idle' || phase === 'paused') {
    addHeadline(sheet, head[phase](metadata.name), INK);
    sheet.say(say[phase]);
  } else if (isRecreate) {
    addHeadline(sheet, head.recreate, hasLost ? BAD : INK);
    sheet.say(say.recreate);
  } else if (hasLost && !hasProbe) {
    addHeadline(sheet, head.noProbe, BAD);
    sheet.say(say.lost, say.noProbe);
  } else {
    const rolling = steps.some(({ maxUnavailable }) => maxUnavailable > 0) ? head.eager : head.rolling;
    const done = steps.length < 4 ? head.all : head.done;
    addHeadline(sheet, (phase === 'done' ? done : rolling)(version), phase === 'done' && !hasLost ? GOOD : INK);
    sheet.say(say[phase](version), hasLost ? say.lost : say.rule);
  }
}
