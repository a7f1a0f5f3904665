/** You, and the parts that stand around the API server. */
import { traitsOf } from '../../../../model/kinds.ts';
import { BRAND, GROUND_CONTROL, hueOf, mix, SURFACE } from '../../../kit/colours.ts';
import { centre, point, type Rect, right } from '../../../kit/geometry.ts';
import { doing, scale } from '../../../kit/sheet/acts.ts';
import { button } from '../../../kit/sheet/controls.ts';
import { box, type Drawing, faded, shifted } from '../../../kit/sheet/marks.ts';
import { type PartOptions, person } from '../../../kit/sheet/shapes.ts';
import type { BoxOptions, Sheet } from '../../../kit/sheet/sheet.ts';
import { fittest } from '../../../kit/sheet/subjects.ts';
import { BODY, SMALL, text } from '../../../kit/sheet/type.ts';
import { foremost, replicasOf } from '../../../kit/status.ts';
import type { Cast } from './cast.ts';
import { ONE_POD, SHOP } from './examples.ts';
import { labelled } from './labelled.ts';
import { type Plane, SPOKES, type Spoke } from './layout.ts';
import { TEXT } from './text.ts';
import { reasonOf, type Trail } from './trail.ts';

export function addControlPlane(sheet: Sheet, plane: Plane, cast: Cast, trail: Trail): void {
  if (!cast.isGrowing && cast.has('etcd')) addPanel(sheet, plane);
  for (const name of SPOKES.filter((one) => cast.has(one))) {
    const { options, mode, job, copies } = lookOf(sheet, cast, name, jobOf(sheet, cast, trail, name));
    // Most clusters have no cloud, and an empty place would look like a fault.
    if (name === 'cloud-controller-manager' && mode === 'absent' && !cast.isAskedFor(name)) continue;
    const area = plane.spokes[name];
    const title = name === 'controller-manager' && !cast.isGrowing ? TEXT.controllers : TEXT.names[name];
    const drawing = [stacked(area, name, copies), labelled(sheet, area, name, title, job, mode)];
    sheet.add(name, faded(drawing, mode !== 'down' && cast.stepsBack(name)), { ...options, area });
  }
  const { program } = trail.cards[0] ?? {};
  const area = plane.spokes.kubectl;
  if (program) {
    const name = text(centre(area), program, { width: area.width - 12, size: SMALL, isBold: true, isName: true });
    sheet.add('kubectl', [labelled(sheet, area, 'controller-manager', '', undefined, 'idle'), name], {
      label: `${program}, ${TEXT.outside}`,
      area,
    });
  } else if (cast.has('kubectl')) addYou(sheet, plane, cast);
}

function addPanel(sheet: Sheet, { panels, spokes }: Plane): void {
  const colour = hueOf('apiserver');
  const { x, y } = spokes['controller-manager'];
  const machines = sheet.state.machineNames().filter((name) => sheet.state.machine(name)?.role === 'control-plane');
  const words = machines.length > 1 && !sheet.isNarrow ? TEXT.controlPlanes(machines.length) : TEXT.controlPlane;
  sheet.backdrop('control-plane', [
    panels.map((panel) => box(panel, { radius: 20, fill: mix(colour, 5, GROUND_CONTROL) })),
    text(point(x + 4, y - sheet.by(19, 16)), words, {
      width: sheet.by(420, 170),
      align: 'start',
      colour,
      isBold: true,
    }),
  ]);
}

/** Where there is no arrow with the reason, the part says it. The controllers have many jobs, and name their latest. */
function jobOf(sheet: Sheet, cast: Cast, trail: Trail, name: Spoke): string {
  const latest = trail.cards.findLast(({ by }) => by === name)?.what;
  if (latest === 'silent' || (latest === 'endpoints' && trail.isOfOutage)) return TEXT.jobs[latest];
  const isOver = trail.cards.some(({ what }) => what === 'running');
  const isCounting = latest === 'created' && !isOver && (trail.isOfOutage || sheet.isNarrow);
  if (isCounting) return reasonOf(sheet, trail, 'controller-manager', !cast.isGrowing);
  return name === 'controller-manager' && !cast.isGrowing ? TEXT.jobs.brief : TEXT.jobs[name];
}

/** The other copies of a part, behind it. */
export const stacked = (area: Rect, name: string, copies: number): Drawing =>
  [2, 1]
    .filter((i) => i < copies)
    .map((i) =>
      box({ ...area, ...shifted(area, 3 * i, -4 * i) }, { fill: SURFACE, stroke: hueOf(name), strokeWidth: 1.5 }),
    );

interface Look {
  readonly mode: PartOptions['mode'];
  readonly job: string;
  readonly copies: number;
  readonly options: BoxOptions;
}

export function lookOf(sheet: Sheet, cast: Cast, name: Spoke | 'apiserver', usual: string): Look {
  const replicas = replicasOf(sheet.state, name);
  const mode = cast.modeOf(name, replicas);
  const running = replicas.filter((one) => one.running).length;
  const whileUp = running < replicas.length ? TEXT.someRun(running, replicas.length) : usual;
  const job = mode === 'absent' || mode === 'down' ? TEXT[mode] : whileUp;
  const address = foremost(replicas)?.address;
  const selects =
    address === undefined ? ({ type: 'ghost', component: name } as const) : ({ type: 'component', address } as const);
  return { mode, job, copies: replicas.length, options: { label: `${TEXT.names[name]}, ${job}`, selects, term: name } };
}

function addYou(sheet: Sheet, { spokes: { kubectl: area } }: Plane, cast: Cast): void {
  const app = fittest(sheet.apps.all, ({ isSystem, object }) => !isSystem && traitsOf(object.kind).isScaled === true);
  const { replicas = 1 } = (app?.object as { spec?: { replicas?: number } } | undefined)?.spec ?? {};
  const first = cast.isGrowing ? ONE_POD : SHOP;
  const [caption, act] = app === undefined ? [TEXT.runApp, first] : [TEXT.addPod, scale(app.key, replicas + 1)];
  const at = point(centre(area).x, sheet.by(79, 33));
  const name = text(shifted(at, -32, -4), TEXT.you, { width: 60, size: BODY, isBold: true, align: 'end' });
  sheet.add('kubectl', faded([person(at, false, 0.85, 1, BRAND), name], cast.stepsBack('kubectl')), {
    label: TEXT.you,
    area: sheet.by({ ...area, y: 52, height: 52 }, area),
  });
  button(sheet, 'add', point(at.x, sheet.by(25, 88)), caption, doing(act, 'add'), {
    width: right(area) - area.x - 8,
    isPrimary: app === undefined,
  });
}
