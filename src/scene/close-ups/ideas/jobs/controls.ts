/** Starting a Job, choosing how many pods it runs at a time, and crashing one of them. */

import type { Job } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { JobRun } from '../../../../model/pictures/workloads.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import type { App } from '../../../kit/apps.ts';
import { bottom, point, rect, right } from '../../../kit/geometry.ts';
import { attemptOf, doing, patch, remove } from '../../../kit/sheet/acts.ts';
import { button, note, segments } from '../../../kit/sheet/controls.ts';
import { apply } from '../../../kit/sheet/examples.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { crash, statusOf } from '../../../kit/sheet/opened-pod.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { captioned } from '../../../kit/sheet/type.ts';
import { isActive } from '../../../kit/sheet/workloads.ts';
import { tookWords } from './job.ts';
import { TEXT } from './text.ts';

const mainAt = (sheet: Sheet) => sheet.by(point(6, 506), point(4, 630));

/** A Job that has ended cannot start again, so a copy takes its place, without what the API server has generated. */
function again(job: Job): Act[] {
  const { selector, template, ...spec } = job.spec;
  const isGenerated = (label: string): boolean => /(^|\/)(controller-uid|job-name)$/.test(label);
  const labels = Object.fromEntries(
    Object.entries(template.metadata?.labels ?? {}).filter(([one]) => !isGenerated(one)),
  );
  const { name, namespace, labels: own, annotations } = job.metadata;
  const copy = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name,
      namespace,
      annotations,
      labels: Object.fromEntries(Object.entries(own ?? {}).filter(([one]) => !isGenerated(one))),
    },
    spec: {
      ...spec,
      ...(spec.manualSelector && { selector }),
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  };
  return [remove(keyIn(job)), apply(copy)];
}

export function addJobControls(sheet: Sheet, job: Job, run: JobRun | undefined): void {
  const { suspend, completions = 1, parallelism = 1 } = job.spec;
  const key = keyIn(job);
  const isOver = run?.state === 'complete' || run?.state === 'failed';
  const options = { isPrimary: true, align: 'start', glyph: GLYPHS.play } as const;
  const isFaster = isOver && parallelism > 1;
  if (isOver) {
    const attempt = attemptOf(again(job), isFaster ? 'again' : undefined);
    const took = run.state === 'complete' && run.attempts.length > 0 ? tookWords(run) : '';
    const action = { do: 'acts', ...attempt, choices: { ...attempt.choices, [`took/${key}`]: took } } as const;
    const area = button(sheet, 'again', mainAt(sheet), TEXT.again, action, { ...options, width: 226 });
    if (isFaster)
      note(sheet, 'again', point(right(area), mainAt(sheet).y), TEXT.tryAgain, { side: 'right', width: 220 });
  } else if (suspend) {
    const start = doing(patch(key, { spec: { suspend: false } }), 'start');
    const area = button(sheet, 'start', mainAt(sheet), TEXT.start, start, options);
    note(sheet, 'start', point(right(area), mainAt(sheet).y), TEXT.tryIt, { side: 'right', width: 180 });
  }
  if (completions < 2 || !sheet.canAct) return;
  const area = sheet.by(rect(714, 482, 240, 48), rect(236, 540, 240, 48));
  sheet.add(
    'parallel-name',
    captioned(point(area.x - 12, area.y + 24), TEXT.atATime, 'parallelism', { width: 200, align: 'end' }),
  );
  const all = [1, 2, 3, 4].slice(0, completions).map((count) => ({
    id: String(count),
    caption: String(count),
    isChosen: count === parallelism,
    action: doing(patch(key, { spec: { parallelism: count } }), 'parallel'),
  }));
  segments(sheet, 'parallel', area, all);
  if (isOver && parallelism === 1)
    note(sheet, 'parallel', point(area.x + 90, sheet.by(area.y, bottom(area))), TEXT.tryParallel, {
      side: sheet.by('above', 'below'),
      width: 230,
    });
}

/** It never takes the place of the button that starts the Job. */
export function addCrash(sheet: Sheet, { pods }: App, isJob: boolean): void {
  const [act] = pods
    .filter(isActive)
    .toReversed()
    .flatMap((pod) =>
      pod.spec.containers.filter((one) => statusOf(pod, one)?.state?.running).map((one) => crash(pod, one)),
    );
  if (act === undefined) return;
  const at = sheet.by(isJob ? point(500, 506) : point(956, 510), point(476, 630));
  const area = button(sheet, 'crash', at, TEXT.crash, doing(act, 'crash'), {
    glyph: GLYPHS.zap,
    align: 'end',
    width: sheet.by(262, 240),
  });
  const isBeside = isJob || sheet.isNarrow;
  const target = isBeside ? point(area.x, at.y) : point(890, area.y + 6);
  note(sheet, 'crash', target, TEXT.tryIt, { side: isBeside ? 'left' : 'above', width: 180 });
}
