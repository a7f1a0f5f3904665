/** The button that ends a pod, and the slider for how long its app waits before it stops. */

import type { Container, Service } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { traitsOf } from '../../../../model/objects/kinds.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { targetOf } from '../../../../model/protocol/command-line.ts';
import { sh } from '../../../../model/text/shell-word.ts';
import type { App } from '../../../kit/apps.ts';
import { inkOf, ON_APP, OUTLINE, SOFT } from '../../../kit/colours.ts';
import { point, right } from '../../../kit/geometry.ts';
import { doing, patch, refOf, remove, typed } from '../../../kit/sheet/acts.ts';
import { span } from '../../../kit/sheet/charts.ts';
import { faded } from '../../../kit/sheet/colours.ts';
import { button, knob, note, wasTried } from '../../../kit/sheet/controls.ts';
import { disc, line, shifted } from '../../../kit/sheet/marks.ts';
import { workersOf } from '../../../kit/sheet/nodes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { isActive, rollout } from '../../../kit/sheet/workloads.ts';
import { visitors } from './examples.ts';
import type { Timeline } from './panel.ts';
import { TEXT } from './text.ts';

const WAITS = [0, 1, 2, 3];

/** Undefined for a hook of the user's own, which is not ours to change. */
export function sleepOf(container: Container | undefined): number | undefined {
  const preStop = container?.lifecycle?.preStop;
  return preStop ? preStop.sleep?.seconds : 0;
}

function requestsFor(sheet: Sheet, app: App, service: Service | undefined): Act[] {
  const [node] = workersOf(sheet);
  const isAsked = sheet.state.users.some(({ isAsking, service: key }) => isAsking && sheet.apps.of(key) === app);
  return service && node && !isAsked ? [visitors(keyIn(service), node)] : [];
}

export function addReplace(sheet: Sheet, app: App, service: Service | undefined): void {
  const pod = app.pods.find(isActive);
  if (pod === undefined) return;
  const hasRollouts = traitsOf(app.object.kind).hasRollouts === true;
  const replace = hasRollouts ? rollout('restart', app.key) : remove(keyIn(pod));
  const at = sheet.by(point(6, 508), point(6, 630));
  const action = doing([...requestsFor(sheet, app, service), replace], 'replace');
  const options = { isPrimary: !wasTried(sheet, 'replace'), align: 'start', width: 220 } as const;
  const area = button(sheet, 'replace', at, hasRollouts ? TEXT.replace : TEXT.delete, action, options);
  note(sheet, 'replace', point(right(area), at.y), TEXT.tryIt, { side: 'right', width: 250 });
}

/** The slider lies on the timeline, so its handle is where the app will stop. */
export function addWait(
  sheet: Sheet,
  app: App,
  service: Service | undefined,
  container: Container | undefined,
  { xOf, appY }: Timeline,
  isPlanned: boolean,
): void {
  const actual = sleepOf(container);
  if (!traitsOf(app.object.kind).hasRollouts || !container || actual === undefined || !sheet.canAct) return;
  const value = Number(sheet.choice('wait') ?? actual);
  const y = appY + sheet.by(66, 82);
  const placeOf = (one: number) => point(Math.min(xOf(one * 1000), sheet.width - 24), y);
  const stops = [...new Set([...WAITS, actual])].map((one) => ({
    ...placeOf(one),
    value: String(one),
    label: TEXT.waits(one),
  }));
  sheet.lines('wait/track', [
    line(stops, { stroke: OUTLINE, strokeWidth: 6 }),
    stops.map((stop) => disc(stop, 8, { fill: OUTLINE })),
  ]);
  if (value > 0 && (isPlanned || value !== actual))
    sheet.add(
      'wait/planned',
      span(
        xOf(0),
        placeOf(value).x,
        appY,
        56,
        { fill: faded(app.colour), stroke: inkOf(app.colour), isDashed: true },
        TEXT.willWait,
        { colour: ON_APP },
      ),
    );
  const at = sheet.by(shifted(placeOf(0), -32, -11), point(6, y + 42));
  const style = { width: sheet.by(at.x - 4, 340), align: sheet.by('end', 'start') } as const;
  sheet.add('wait/name', [
    text(at, TEXT.waits(value), { ...style, size: BODY, isBold: true }),
    text(sheet.by(shifted(at, 0, 25), point(380, at.y)), 'preStop', { ...style, isMono: true, colour: SOFT }),
  ]);
  const containers = [
    { name: container.name, lifecycle: { preStop: value === 0 ? null : { sleep: { seconds: value } } } },
  ];
  const target = targetOf(refOf(app.key));
  // Only new pods have the new setting, so one of them is then replaced in its turn.
  const acts = [
    ...requestsFor(sheet, app, service),
    patch(app.key, { spec: { template: { spec: { containers } } } }),
    typed(sh`kubectl rollout status ${target} && sleep 1 && kubectl rollout restart ${target}`),
  ];
  knob(sheet, 'wait', placeOf(value), 'across', {
    label: TEXT.waits(value),
    value: String(value),
    stops,
    acts: value === actual ? [] : acts,
  });
  if (actual === 0) note(sheet, 'wait', shifted(placeOf(0), 22), TEXT.tryWait, { side: 'right', width: 260 });
}
