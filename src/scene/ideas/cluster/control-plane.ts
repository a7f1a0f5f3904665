/** The upper half: you, the API server, and the parts around it. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { objectsOf } from '../../../model/cluster-state.ts';
import { isSystemKey } from '../../../model/keys.ts';
import { traitsOf } from '../../../model/kinds.ts';
import { oldestFirst } from '../../apps.ts';
import { GROUND_CONTROL, hueOf, mix, SOFT } from '../../colours.ts';
import { bottom, centre, point, rect } from '../../geometry.ts';
import { foremost, replicasOf } from '../../status.ts';
import { doing, scale } from '../kit/acts.ts';
import { button } from '../kit/controls.ts';
import { box, faded, icon, shifted } from '../kit/marks.ts';
import { addMore, addPod, grid } from '../kit/pods.ts';
import { type PartOptions, part, partColours, person } from '../kit/shapes.ts';
import type { BoxOptions, Sheet } from '../kit/sheet.ts';
import { fittest } from '../kit/subjects.ts';
import { BODY, TITLE, text } from '../kit/type.ts';
import type { Cast } from './cast.ts';
import { SHOP } from './examples.ts';
import { type Plane, SPOKES, type Spoke } from './layout.ts';
import { TEXT } from './text.ts';

export function addControlPlane(sheet: Sheet, plane: Plane, cast: Cast): void {
  const { panel } = plane;
  const colour = hueOf('apiserver');
  sheet.backdrop('control-plane', [
    box(panel, { radius: 22, fill: mix(colour, 5, GROUND_CONTROL) }),
    text(shifted(panel, 16, sheet.by(26, 22)), TEXT.controlPlane, { width: 200, align: 'start', colour, isBold: true }),
  ]);
  addApiServer(sheet, plane, cast);
  for (const name of SPOKES.filter((one) => cast.has(one))) {
    const { options, ...look } = lookOf(sheet, cast, name);
    // Most clusters have no cloud, and an empty place would look like a fault.
    if (name === 'cloud-controller-manager' && look.mode === 'absent' && !cast.isAskedFor(name)) continue;
    const sign = name === 'cloud-controller-manager' ? 'cloud' : name;
    const drawing = part(plane.spokes[name], name, TEXT.names[name], { ...look, icon: sign, size: sheet.by(BODY, 19) });
    sheet.add(name, faded(drawing, look.mode !== 'down' && cast.stepsBack(name)), {
      ...options,
      area: plane.spokes[name],
    });
  }
  if (cast.has('kubectl')) addYou(sheet, plane, cast);
}

function lookOf(sheet: Sheet, cast: Cast, name: Spoke | 'apiserver'): PartOptions & { readonly options: BoxOptions } {
  const replicas = replicasOf(sheet.state, name);
  const mode = cast.modeOf(name, replicas);
  const running = replicas.filter((one) => one.running).length;
  const usual = running < replicas.length ? TEXT.someRun(running, replicas.length) : TEXT.jobs[name];
  const job = mode === 'absent' || mode === 'down' ? TEXT[mode] : usual;
  const address = foremost(replicas)?.address;
  const selects =
    address === undefined ? ({ type: 'ghost', component: name } as const) : ({ type: 'component', address } as const);
  return { mode, job, options: { label: `${TEXT.names[name]}, ${job}`, selects, term: name } };
}

/** A pod without a node exists only as an object, so it waits in the API server. */
function addApiServer(sheet: Sheet, { apiserver: area }: Plane, cast: Cast): void {
  const { mode, job = '', options } = lookOf(sheet, cast, 'apiserver');
  const { ink, accent, paint } = partColours(hueOf('apiserver'), mode);
  const waiting = oldestFirst(
    objectsOf<Pod>(
      sheet.state,
      sheet.state.unboundPods().filter((key) => !isSystemKey(key)),
    ),
  );
  const isEmpty = waiting.length === 0;
  const { x, y } = sheet.isNarrow
    ? shifted(centre(area), isEmpty ? 20 : -68, -13)
    : shifted(centre(area), 0, isEmpty ? 14 : -54);
  const width = sheet.isNarrow && !isEmpty ? 168 : area.width - sheet.by(12, 60);
  const drawing = [
    box(area, { radius: 18, ...paint, strokeWidth: 3 }),
    isEmpty && icon(sheet.by(point(x, y - 48), point(area.x + 36, centre(area).y)), 'apiserver', 38, accent),
    text(point(x, y), TEXT.names.apiserver, { width, size: sheet.by(TITLE, BODY), isBold: true, colour: ink }),
    text(
      point(x, isEmpty || sheet.isNarrow ? y + 28 : bottom(area) - 22),
      isEmpty || mode === 'down' ? job : TEXT.noNode,
      {
        width,
        colour: mode === 'idle' ? SOFT : ink,
      },
    ),
  ];
  sheet.add('apiserver', faded(drawing, mode !== 'down' && cast.stepsBack('apiserver')), options);
  const room = sheet.by(rect(area.x + 10, area.y + 48, 180, 70), rect(area.x + 174, area.y + 8, 132, 54));
  const tiles = grid(room, waiting.length, { largest: 62, smallest: 38, gap: 6 });
  for (const [i, at] of tiles.places.entries()) addPod(sheet, waiting[i] as Pod, at, tiles.size, { layer: 'control' });
  addMore(sheet, 'pods/waiting', tiles);
}

function addYou(sheet: Sheet, { you }: Plane, cast: Cast): void {
  const name = text(sheet.by(shifted(you, 0, -50), shifted(you, -44, -14)), TEXT.you, {
    width: 100,
    size: BODY,
    isBold: true,
  });
  sheet.add('kubectl', faded([person(you), name], cast.stepsBack('kubectl')), { label: TEXT.you });
  const app = fittest(sheet.apps.all, ({ isSystem, object }) => !isSystem && traitsOf(object.kind).isScaled === true);
  const { replicas = 1 } = (app?.object as { spec?: { replicas?: number } } | undefined)?.spec ?? {};
  const [caption, act] = app === undefined ? [TEXT.runApp, SHOP] : [TEXT.addPod, scale(app.key, replicas + 1)];
  button(sheet, 'add', sheet.by(point(70, 186), point(82, 222)), caption, doing(act), {
    width: 134,
    isPrimary: app === undefined,
  });
}
