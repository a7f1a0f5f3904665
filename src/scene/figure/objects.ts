/** The cards of objects and of components. */
import type { ConfigMap, Ingress, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { isSystemKey, keyIn, splitKey } from '../../model/objects/keys.ts';
import { kindsWhere, WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import { type ClusterState, objectsOf } from '../../model/protocol/cluster-state.ts';
import { endpointsOf } from '../../model/traffic/requests.ts';
import { byAge } from '../kit/apps.ts';
import { BAD, INK, SOFT, SURFACE } from '../kit/colours.ts';
import { centre, type Point, point, type Rect } from '../kit/geometry.ts';
import { CONTROLLER, SERVICE } from '../kit/sheet/colours.ts';
import { GLYPHS } from '../kit/sheet/glyphs.ts';
import { around, box, type Drawing, glyph, marksOf } from '../kit/sheet/marks.ts';
import { appTile, tile } from '../kit/sheet/pods.ts';
import { cylinder, part, servicePaint } from '../kit/sheet/shapes.ts';
import { named, SMALL } from '../kit/sheet/type.ts';
import { replicasOf } from '../kit/status.ts';
import { summaryOf } from '../kit/summaries.ts';
import {
  ABSENT,
  type Details,
  detailLines,
  type Face,
  LINE,
  nameLines,
  piecesOf,
  plainCard,
  widthFor,
  widthOfDetails,
  words,
} from './card.ts';
import type { Card, FigureContext } from './context.ts';
import { gaugeOf } from './gauges.ts';
import { refusalOf } from './refusals.ts';
import { WORDS } from './text.ts';
import { weightNote, weightsOf } from './weights.ts';

/** The short names of `kubectl api-resources`, which also stand in a heading that has no room for the kind. */
const SHORT_NAMES: Readonly<Record<string, string>> = {
  svc: 'Service',
  deploy: 'Deployment',
  rs: 'ReplicaSet',
  sts: 'StatefulSet',
  ds: 'DaemonSet',
  cj: 'CronJob',
  ing: 'Ingress',
  cm: 'ConfigMap',
  hpa: 'HorizontalPodAutoscaler',
  pdb: 'PodDisruptionBudget',
  pvc: 'PersistentVolumeClaim',
  pv: 'PersistentVolume',
  netpol: 'NetworkPolicy',
  quota: 'ResourceQuota',
  sa: 'ServiceAccount',
  ns: 'Namespace',
};

/** What people call the kinds with long names. */
export const PLAIN_KINDS: Readonly<Partial<Record<string, string>>> = {
  HorizontalPodAutoscaler: 'Autoscaler',
  NetworkPolicy: 'Policy',
  PersistentVolume: 'Volume',
  PersistentVolumeClaim: 'Claim',
  PodDisruptionBudget: 'Budget',
  ServiceAccount: 'Account',
};

/** The kind that a word of `show` means, as kubectl would take it: `service`, `services` or `svc`. */
export function kindNamed(word: string, customKinds: readonly string[] = []): string | undefined {
  const forms = (kind: string): string[] => [kind, `${kind}s`, `${kind}es`, kind.replace(/y$/, 'ies')];
  const known = [...kindsWhere(() => true), ...customKinds].find((kind) => forms(kind.toLowerCase()).includes(word));
  return (
    known ??
    [word, word.replace(/s$/, '')]
      .map((one) => (Object.hasOwn(SHORT_NAMES, one) ? SHORT_NAMES[one] : undefined))
      .find(Boolean)
  );
}

/** Those of a kind that the author made, oldest first. Without a name, only those of the figure's namespace. */
export function objectsNamed(
  state: ClusterState,
  namespace: string,
  kind: string,
  wanted?: string,
): KubernetesObject[] {
  const keys = state.keysOfKind(kind).filter((key) => {
    const parts = splitKey(key);
    if (wanted !== undefined) return parts.name === wanted;
    return (
      [namespace, ''].includes(parts.namespace) && !isSystemKey(key) && !/^kube(rnetes|-root-ca.crt)$/.test(parts.name)
    );
  });
  const all = objectsOf(state, keys)
    .filter(({ metadata }) => wanted !== undefined || metadata.ownerReferences?.[0]?.kind !== 'Gateway')
    .sort(byAge);
  const own = all.filter(({ metadata }) => metadata.namespace === namespace);
  return wanted === undefined || own.length === 0 ? all : own;
}

const KIND_GLYPHS: Readonly<Partial<Record<string, string>>> = {
  CronJob: GLYPHS.clock,
  HorizontalPodAutoscaler: GLYPHS.gauge,
  Gateway: GLYPHS.globe,
  HTTPRoute: GLYPHS.arrowLeftRight,
  Ingress: GLYPHS.globe,
  Namespace: GLYPHS.folder,
  NetworkPolicy: GLYPHS.shield,
  PersistentVolumeClaim: GLYPHS.hardDrive,
  PodDisruptionBudget: GLYPHS.shield,
  ResourceQuota: GLYPHS.gauge,
  Secret: GLYPHS.keyRound,
  Service: GLYPHS.arrowLeftRight,
  ServiceAccount: GLYPHS.idCard,
};

function faceOf(kind: string, name: string | undefined): Pick<Face, 'sign' | 'kinds' | 'name'> {
  const short = Object.keys(SHORT_NAMES).find((one) => SHORT_NAMES[one] === kind);
  const isWorkload = WORKLOAD_KINDS.includes(kind);
  const colour = isWorkload ? CONTROLLER : /^(Service|Ingress|Gateway|HTTPRoute)$/.test(kind) ? SERVICE : SOFT;
  const sign = (at: Point): Drawing =>
    kind === 'PersistentVolume'
      ? cylinder(around(at, 24, 28), { fill: SURFACE, stroke: colour })
      : glyph(at, KIND_GLYPHS[kind] ?? (isWorkload ? GLYPHS.layers : GLYPHS.fileText), 23, colour);
  if (name === undefined) return { sign, name: PLAIN_KINDS[kind] ?? kind };
  return {
    sign,
    name,
    kinds:
      short === undefined
        ? [kind]
        : [
            kind,
            ...(PLAIN_KINDS[kind] ? [PLAIN_KINDS[kind]] : []),
            short.replace(/^.{1,4}$|^./, (some) => some.toUpperCase()),
          ],
  };
}

/** The ways to write a host name in two lines. */
const brokenAtDots = (host: string): string[] =>
  [...host.matchAll(/\.(?=[a-z])/g)].map(
    ({ index }) => `${host.slice(0, index + 1)} ${host.slice(index + 1).replace(/\/$/, '')}`,
  );

/** The fields that the author has chosen. Without any, a namespace shows its labels, since policies go by them. */
export function detailsOf({ fieldsOf }: FigureContext, object: KubernetesObject): Details {
  const chosen = fieldsOf(object);
  if (chosen.length > 0 || object.kind !== 'Namespace') return chosen;
  return Object.entries(object.metadata.labels ?? {})
    .filter(([key]) => key !== 'kubernetes.io/metadata.name')
    .slice(0, 3)
    .map(([key, value]) => [key, key.replace(/.*\//, '')].map((one) => `${one}: ${value}`));
}

/** Where an Ingress has several rules, each gets a line. A host that they share is said once. */
function rulesOf({ spec }: Ingress): Details {
  const all = (spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(({ path = '/', backend }) => ({ host, path, to: backend.service?.name })),
  );
  if (all.length < 2 || all.length > 4) return [];
  const shared = all.every(({ host }) => host === all[0]?.host) ? all[0]?.host : '';
  return [
    ...(shared ? [[shared]] : []),
    ...all.map(({ host, path, to = '' }) => [`${shared ? '' : host}${path} → ${to}`]),
  ];
}

export function objectCard(context: FigureContext, object: KubernetesObject): Card {
  const { kind, metadata } = object;
  const id = keyIn(object);
  if (kind === 'Service') return serviceCard(context, object, id);
  const summary = summaryOf(context.sheet.state, object);
  const gauge = gaugeOf(object, summary);
  const weights = weightsOf(object)
    .map(([, weight]) => weight)
    .join(':');
  const usual = weights
    ? [WORDS.weights(weights), weights]
    : (gauge?.notes ?? (summary ? [summary.long, ...brokenAtDots(summary.long), summary.short] : otherNotes(object)));
  const app = WORKLOAD_KINDS.includes(kind) ? context.sheet.apps.of(id) : undefined;
  const refusal = kind === 'Deployment' ? refusalOf(app) : undefined;
  const isSaid = context.parts.some((one) => /^pods\b/.test(one));
  const rules = kind === 'Ingress' ? rulesOf(object as Ingress) : [];
  const notes =
    rules.length > 0 || (usual[0] && context.sheet.focus.figure?.hides(usual[0]))
      ? []
      : [...(isSaid ? [] : (refusal?.says ?? [])).map((one) => `${usual[0]}, ${one}`), ...usual];
  const details = [...rules, ...detailsOf(context, object)];
  const label = [`${kind} ${metadata.name}`, ...notes.slice(0, 1), ...details.map(([long]) => long)].join(', ');
  const card = plainCard(context, id, [object], {
    ...faceOf(kind, metadata.name),
    ...(app && { tint: app.colour, sign: (at: Point) => tile(at, 23, appTile(app)) }),
    notes,
    details,
    gauge,
    label,
    isBad: summary?.isBad || refusal !== undefined,
  });
  return { ...card, app };
}

function serviceCard(context: FigureContext, service: KubernetesObject, id: string): Card {
  const { sheet, failing } = context;
  const { name } = service.metadata;
  const { length } = endpointsOf(sheet.state, id).filter(({ isReady }) => isReady);
  // An ExternalName is only an alias in DNS, and never has endpoints.
  const { type, externalName = '' } = (service as Service).spec ?? {};
  const isEmpty = length === 0 && type !== 'ExternalName';
  const weight = weightNote(context, (key) => key === id);
  const count = WORDS.endpoints(length);
  const usual = type === 'ExternalName' ? [externalName, type] : [count];
  const notes = weight === undefined ? usual : !isEmpty ? [weight] : [`${weight}, ${count}`, count];
  const isRouted = sheet.state.users.some(
    ({ isAsking, route = '' }) =>
      isAsking &&
      objectsOf(sheet.state, [route])
        .flatMap(weightsOf)
        .some(([key, own]) => key === id && own > 0),
  );
  const colour = isEmpty && (isRouted || failing[''] !== undefined) ? BAD : SOFT;
  const details = detailsOf(context, service);
  /** Where it is wide or low, kind and name share a line. */
  const faceIn = ({ width, height }: Pick<Rect, 'width' | 'height'>, { x, y }: Point) => {
    const room = width - 16;
    const row = (i: number): Point => point(x, y + 20 + i * LINE);
    const own = nameLines(row(1), name, room, { align: 'middle' });
    const isFlat = width >= Math.max(300, widthFor([`Service ${name}`])) || height < 15 + LINE * (2 + own.length);
    const rows = isFlat ? 1 : 1 + own.length;
    const drawing = [
      isFlat
        ? named(row(0), 'Service', name, { width: room - 12, size: SMALL, kindColour: INK })
        : [words(row(0), 'Service', { width: room }), own],
      height >= 55 && words(row(rows), notes, { width: room, colour }),
      detailLines(
        row(rows + 1),
        details.filter((_, i) => height >= LINE * (rows + i + 2) + 7),
        room,
        'middle',
      ),
    ];
    return { drawing, height: Math.min(height, 16 + LINE * (rows + 1 + details.length)) };
  };
  const core = (area: Rect): Rect => around(centre(area), area.width, faceIn(area, area).height);
  const draw = (given: Rect): void => {
    const area = core(given);
    const { drawing } = faceIn(given, point(centre(area).x, area.y));
    const label = [`Service ${name}`, notes[0], ...details.map(([long]) => long)].join(', ');
    sheet.add(id, [box(area, { radius: 27, ...servicePaint(sheet, id) }), drawing], { area, label });
  };
  const width = Math.max(152, widthFor(piecesOf(name)), widthOfDetails(details));
  const heightAt = (room: number): number => faceIn({ width: room, height: Infinity }, point(0, 0)).height;
  return { id, objects: [service], width, height: 170, heightAt, core, draw };
}

function otherNotes(object: KubernetesObject): string[] {
  const { data = {}, status } = object as ConfigMap & {
    status?: { phase?: string };
  };
  const count = WORDS.keys(Object.keys(data).length);
  if (object.kind === 'Secret') return [count];
  if (object.kind === 'ConfigMap')
    return [
      Object.entries(data)
        .map((entry) => entry.join('=').replace(/\s+/g, ' '))
        .join(', '),
      count,
    ];
  return typeof status?.phase === 'string' && status.phase !== 'Active' ? [status.phase] : [];
}

/** Keeps the place of something that does not exist, or not yet. */
export function absentCard(context: FigureContext, id: string, kind: string, own?: string): Card {
  const note = own === undefined ? WORDS.none : WORDS.notThere;
  const label = `${kind} ${own ?? ''}: ${note}`;
  return plainCard(context, id, [], { ...faceOf(kind, own), notes: [note], paint: ABSENT, label });
}

export const isComponent = (part: string): part is keyof typeof WORDS.components =>
  Object.hasOwn(WORDS.components, part);

export function componentCard({ sheet, namespace }: FigureContext, id: keyof typeof WORDS.components): Card {
  const all = replicasOf(sheet.state, id);
  const { length } = all.filter(({ running }) => running);
  const apps = id === 'apiserver' && length > 0 ? sheet.apps.all : [];
  const refuses = apps.some((app) => app.object.metadata.namespace === namespace && refusalOf(app));
  const health = all.length > 1 ? WORDS.someRunning(length, all.length) : length > 0 ? WORDS.running : WORDS.stopped;
  const note = refuses ? WORDS.refusesPods : health;
  const [name, mode] = [WORDS.components[id], length > 0 ? 'idle' : 'down'] as const;
  const label = `${name}, ${note}`;
  const draw = (area: Rect): void => {
    const isHigh = area.height >= 56;
    const options = {
      mode,
      icon: area.width >= (refuses ? 200 : 180) ? id : undefined,
      job: isHigh ? note : undefined,
    };
    const marks = marksOf(part(area, id, isHigh ? name : label, options)).map((mark) =>
      refuses && mark.type === 'text' && mark.text === note ? { ...mark, colour: BAD } : mark,
    );
    sheet.add(id, marks, { area, label });
  };
  return { id, objects: [], height: 76, width: 150, heightAt: () => 76, draw };
}
