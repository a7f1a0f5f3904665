import type { Deployment, Pod, Service } from '../../../../model/api/generated/types.ts';
import { controllerOf } from '../../../../model/api/object.ts';
import { isForLackOfRoom } from '../../../../model/machines/node-refusals.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { selectsLabels } from '../../../../model/objects/relations.ts';
import type { Rollout, RolloutStep } from '../../../../model/pictures/workloads.ts';
import { podState } from '../../../../model/pods/pod-status.ts';
import { podSurroundingsIn, whyPodWaits } from '../../../../model/pods/why-pod-waits.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import { isGood } from '../../../../model/traffic/served.ts';
import type { App } from '../../../kit/apps.ts';
import { BAD, GOOD, INK, OUTLINE, SOFT, WARN } from '../../../kit/colours.ts';
import { type Point, point } from '../../../kit/geometry.ts';
import { customers } from '../../../kit/sheet/customers.ts';
import { around, box, shifted } from '../../../kit/sheet/marks.ts';
import { addMore, addPod, fewOf, type Tile, tile } from '../../../kit/sheet/pods.ts';
import { cross, person, pipe } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { shopfrontOf } from '../../../kit/sheet/shopfront.ts';
import { livesOf } from '../../../kit/sheet/subjects.ts';
import { BODY, captioned, text } from '../../../kit/sheet/type.ts';
import { isActive } from '../../../kit/sheet/workloads.ts';
import { roomAround } from '../../../kit/staging.ts';
import { wantedRevision } from './progress.ts';
import { TEXT } from './text.ts';

interface Entry {
  readonly key: string;
  /** The place of its version. */
  readonly version: number;
  readonly state: 'ready' | 'starting' | 'failing' | 'gone';
  readonly createdAt: number;
  readonly deletedAt?: number;
  readonly pod?: Pod;
}

const pipeY = (sheet: Sheet): number => sheet.by(252, 274);

const isStillRunning = ({ state }: Sheet, key: string): boolean =>
  state.object<Pod>(key)?.status?.containerStatuses?.some(({ ready }) => ready) === true;

function hasService({ state }: Sheet, { object }: App): boolean {
  const { metadata, spec } = object as Deployment;
  return objectsOf<Service>(state, state.keysOfKind('Service')).some(
    (one) => one.metadata.namespace === metadata.namespace && selectsLabels(one, spec.template.metadata?.labels),
  );
}

/** A pod that fits on no node is not just slow to start. */
function wordFor({ state }: Sheet, entry: Entry): keyof typeof TEXT.states {
  const wait = entry.pod && !entry.pod.spec.nodeName ? whyPodWaits(entry.pod, podSurroundingsIn(state)) : undefined;
  if (wait?.because === 'unschedulable') return wait.refusals.some(isForLackOfRoom) ? 'noRoom' : 'noNode';
  return entry.state === 'ready' ? 'starting' : entry.state;
}

function entriesOf(sheet: Sheet, app: App, { versions, steps }: Rollout): Entry[] {
  const versionOf = (set = ''): number => versions.findIndex(({ name }) => name === set.split('/').at(-1));
  const lives = livesOf(sheet, app);
  const since = steps.length > 1 ? (steps[0]?.at ?? 0) : Infinity;
  const births = new Map(lives.map(({ key, createdAt = 0 }) => [key, createdAt]));
  const living = app.pods.filter(isActive).map((pod): Entry => {
    const key = keyIn(pod);
    const { look, restarts } = podState(pod);
    const state = look === 'running' ? 'ready' : look === 'crash-loop' || restarts > 0 ? 'failing' : 'starting';
    const createdAt = births.get(key) ?? (pod.status?.phase === 'Pending' ? Number.MAX_SAFE_INTEGER : 0);
    return { key, pod, state, createdAt, version: versionOf(controllerOf(pod)?.name) };
  });
  const gone = lives
    .filter(({ key, deletedAt = -1 }) => deletedAt >= since && !living.some((one) => one.key === key))
    .map(
      ({ key, owner, createdAt = 0, deletedAt }): Entry => ({
        key,
        createdAt,
        deletedAt,
        state: 'gone',
        version: versionOf(owner),
      }),
    );
  return [...living, ...gone].sort((a, b) => a.createdAt - b.createdAt || (a.key < b.key ? -1 : 1));
}

export function addRows(sheet: Sheet, app: App, rollout: Rollout, tiles: readonly Tile[], users?: string): void {
  const { wanted, steps } = rollout;
  const entries = entriesOf(sheet, app, rollout);
  const replicas = steps.at(-1)?.replicas ?? 0;
  const isIdle = steps.length === 1 && entries.every(({ version }) => version === wanted);
  const isNew = ({ version }: Entry): boolean => version === wanted && !isIdle;
  // Old pods look alike, so they are drawn in the order of their deletion, each above the new pod that let it go.
  const endOf = ({ deletedAt = Number.MAX_SAFE_INTEGER }: Entry): number => deletedAt;
  const rows = [
    entries.filter((one) => !isNew(one)).sort((a, b) => endOf(a) - endOf(b)),
    entries.filter((one) => isNew(one) && one.pod),
  ];
  const most = sheet.by(6, 5);
  const columns = Math.max(4, Math.min(most, Math.max(replicas, ...rows.map(({ length }) => length))));
  const left = sheet.by(286, 70);
  const y = pipeY(sheet);
  const size = sheet.by(80, 58);
  const pitch = (sheet.width - 6 - left) / columns;
  const places = new Map<string, Point>();
  const isServed = users !== undefined || hasService(sheet, app);
  for (const [row, all] of rows.entries()) {
    // Versions take turns on the two sides, so running pods stay where they are when the next update begins.
    const isWantedAbove = wantedRevision(rollout) % 2 === 1;
    const side = (row === (isIdle ? 0 : 1)) === isWantedAbove ? -1 : 1;
    const placeAt = (i: number): Point => point(left + (i + 0.5) * pitch, y + side * sheet.by(64, 56));
    const kept = all.length > most ? all.filter(({ pod }) => pod) : all;
    const shown = fewOf(kept, kept.length > most ? most - 1 : most, ({ state }) => state !== 'ready');
    for (const [i, entry] of shown.entries()) {
      const { key, pod, state, version } = entry;
      // A deleted pod goes on answering until its program has ended.
      const isStopping = state === 'gone' && isStillRunning(sheet, key);
      const at = placeAt(i);
      const look: Tile = { ...(tiles[version] ?? (tiles[0] as Tile)), state: isStopping ? 'unready' : state };
      if (pod || isStopping) places.set(key, at);
      const id = row === 0 && !isIdle ? `old/${i}` : key;
      if (pod) addPod(sheet, pod, at, size, { id, tile: look, hasOwnRestartMark: true });
      else sheet.add(id, tile(at, size, look), { area: around(at, size), glides: true, label: TEXT.states.gone });
      if (isServed && (state === 'ready' || (isStopping && !entries.some((one) => one.state === 'ready'))))
        sheet.lines(`branch/${key}`, pipe([point(at.x, y), at], app.colour));
      const isEachNamed = state === 'gone' && shown.length <= 4 && !sheet.isNarrow;
      const style = { width: pitch - 4, colour: state === 'failing' ? BAD : SOFT, isBold: state === 'failing' };
      if (
        state === 'ready' ||
        shown.length < kept.length ||
        (!isEachNamed && shown.findLastIndex((one) => one.state === state) !== i)
      )
        continue;
      const words = text(
        shifted(at, 0, side * (size / 2 + (side < 0 && look.state !== 'gone' ? 22 : 16))),
        isStopping ? TEXT.stopping : TEXT.states[wordFor(sheet, entry)],
        style,
      );
      if (words.every(({ whole }) => whole === undefined)) sheet.add(`state/${key}`, words);
    }
    if (shown.length < kept.length)
      addMore(sheet, `more/${row}`, {
        size,
        places: [],
        more: { count: kept.length - shown.length, at: placeAt(most - 1) },
      });
    else if (row === 1)
      for (let i = shown.length; i < Math.min(columns, replicas); i++)
        sheet.backdrop(`room/${i}`, box(around(placeAt(i), size), { radius: 18, stroke: OUTLINE, isDotted: true }));
    const versions = [...new Set(all.map(({ version }) => tiles[version]?.word))];
    const version = row === 1 && !isIdle ? tiles[wanted]?.word : versions.length === 1 ? versions[0] : undefined;
    addRowName(sheet, row, point(left + 4, placeAt(0).y), version, isIdle);
  }
  if (isServed) addTraffic(sheet, app, rollout, places, left + (columns - 0.5) * pitch, users);
}

/** A row is named after its version, which stays when the new pods become the old ones. */
function addRowName(sheet: Sheet, row: number, at: Point, version: string | undefined, isIdle: boolean): void {
  const age = row === 1 ? TEXT.rows.new : TEXT.rows.old;
  const style = { width: sheet.by(130, 70), align: 'end', isName: true } as const;
  const name = version && !sheet.isNarrow ? TEXT.rows.version(version) : version;
  const words = isIdle
    ? text(at, name ?? (row === 0 ? 'Pods' : sheet.by(TEXT.rows.next, age)), {
        ...style,
        lines: 2,
        isBold: row === 0,
        colour: row ? SOFT : INK,
      })
    : name && !sheet.isNarrow
      ? captioned(at, name, row === 1 ? TEXT.rows.wanted : TEXT.rows.previous, style)
      : text(at, name ?? age, { ...style, isBold: true });
  sheet.add(`row/${row}`, words);
}

function addTraffic(
  sheet: Sheet,
  { colour }: App,
  { steps }: Rollout,
  places: ReadonlyMap<string, Point>,
  end: number,
  users?: string,
): void {
  const from = point(sheet.by(66, 26), pipeY(sheet));
  const isAlone = sheet.isNarrow || roomAround(sheet.focus).isCompact === true;
  const start = shifted(from, isAlone ? sheet.by(30, 18) : 90);
  sheet.lines('pipe', pipe([start, point(end, from.y)], colour));
  const requests = users === undefined ? [] : (sheet.ask('requests', { users, most: 12 }) ?? []);
  const percent = shopfrontOf(sheet)?.pleased ?? 100;
  const isFailing = percent < 100;
  const faces = isAlone ? person(from, isFailing, sheet.by(1.1, 0.7)) : customers(shifted(from, 8), percent, 0.86);
  sheet.add('users', [faces, isFailing && cross(shifted(start, 40))]);
  for (const request of requests) {
    const to = places.get(request.pod ?? '');
    if (to === undefined && isGood(request)) continue;
    sheet.bead(
      request,
      to ? [start, point(to.x, from.y), to] : [start, shifted(start, 40)],
      isGood(request) ? colour : BAD,
    );
  }
  if (steps.every((step) => step.requests === 0)) return;
  const failed = steps.reduce((sum, step) => sum + step.failed, 0);
  const style = { width: sheet.by(140, 460), lines: sheet.by(3, 1), size: BODY, isBold: true, grows: 'down' } as const;
  const at = sheet.by(point(72, from.y + 56), point(240, from.y + 130));
  const { pods, replicas } = steps.at(-1) as RolloutStep;
  const ready = pods.reduce((sum, one) => sum + one.ready, 0);
  const isShort = failed === 0 && ready > 0 && ready < replicas;
  // The customers are unhappy with the page that they get, which is no success to report.
  if (isFailing && failed === 0 && !isShort) return;
  const words = isShort ? TEXT.short(ready, replicas) : TEXT.failed(failed);
  sheet.add('requests', text(at, words, { ...style, colour: failed > 0 ? BAD : isShort ? WARN : GOOD }));
}
