/** The cards of objects that have no place on the map. */
import type {
  ConfigMap,
  HorizontalPodAutoscaler,
  PersistentVolume,
  RoleBinding,
} from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { keyIn, keyOf, splitKey } from '../../model/objects/keys.ts';
import { referencesOf } from '../../model/objects/references.ts';
import { SOFT, SURFACE } from '../kit/colours.ts';
import type { Point } from '../kit/geometry.ts';
import { GLYPHS } from '../kit/sheet/glyphs.ts';
import { around, type Drawing, glyph } from '../kit/sheet/marks.ts';
import { cylinder } from '../kit/sheet/shapes.ts';
import { summaryOf } from '../kit/summaries.ts';
import { ABSENT, type Details, type Face, plainCard } from './card.ts';
import type { Card, FigureContext } from './context.ts';
import { gaugeOf } from './gauges.ts';
import { PLAIN_KINDS } from './kinds.ts';
import { WORDS } from './text.ts';

const KIND_GLYPHS: Readonly<Partial<Record<string, string>>> = {
  HorizontalPodAutoscaler: GLYPHS.gauge,
  Namespace: GLYPHS.folder,
  NetworkPolicy: GLYPHS.shield,
  PersistentVolumeClaim: GLYPHS.hardDrive,
  PodDisruptionBudget: GLYPHS.shield,
  ResourceQuota: GLYPHS.gauge,
  Secret: GLYPHS.keyRound,
  ServiceAccount: GLYPHS.idCard,
};

function faceOf(kind: string, name: string | undefined): Pick<Face, 'sign' | 'kinds' | 'name'> {
  const plain = PLAIN_KINDS[kind] ?? kind;
  const sign = (at: Point): Drawing =>
    kind === 'PersistentVolume'
      ? cylinder(around(at, 24, 28), { fill: SURFACE, stroke: SOFT })
      : glyph(at, KIND_GLYPHS[kind] ?? GLYPHS.fileText, 23, SOFT);
  return name === undefined ? { sign, name: plain } : { sign, name, kinds: [kind, plain] };
}

export function objectCard(context: FigureContext, object: KubernetesObject): Card {
  const { state, focus } = context.sheet;
  const { kind, metadata } = object;
  const id = keyIn(object);
  const summary = summaryOf(state, object);
  const gauge = gaugeOf(object, summary);
  const usual = gauge?.notes ?? (summary ? [summary.long, summary.short] : otherNotes(object));
  const notes = usual[0] && focus.staging?.hides?.(usual[0]) ? [] : usual;
  const details = [...relationsOf(object), ...usersOf(context, id), ...detailsOf(context, object)];
  const label = [`${kind} ${metadata.name}`, ...notes.slice(0, 1), ...details.map(([long]) => long)].join(', ');
  const face = { ...faceOf(kind, metadata.name), notes, details, gauge, label, isBad: summary?.isBad };
  return { ...plainCard(context, id, face), object };
}

/** Keeps the place of something that does not exist, or not yet. */
export function absentCard(context: FigureContext, id: string, kind: string, own?: string): Card {
  const note = own === undefined ? WORDS.none : WORDS.notThere;
  const label = `${kind} ${own ?? ''}: ${note}`;
  const details = own === undefined ? [] : usersOf(context, keyOf(kind, context.namespace, own));
  return plainCard(context, id, { ...faceOf(kind, own), notes: [note], details, paint: ABSENT, label });
}

/** The fields that the author has chosen. Without any, a namespace shows its labels, since policies go by them. */
function detailsOf({ fieldsOf }: FigureContext, object: KubernetesObject): Details {
  const chosen = fieldsOf(object);
  if (chosen.length > 0 || object.kind !== 'Namespace') return chosen;
  return Object.entries(object.metadata.labels ?? {})
    .filter(([key]) => key !== 'kubernetes.io/metadata.name')
    .slice(0, 3)
    .map(([key, value]) => [key, key.replace(/.*\//, '')].map((one) => `${one}: ${value}`));
}

/** The other objects that an autoscaler, a volume or a binding is about. */
function relationsOf(object: KubernetesObject): Details {
  if (object.kind === 'HorizontalPodAutoscaler')
    return [[WORDS.scales((object as HorizontalPodAutoscaler).spec.scaleTargetRef.name)]];
  const claim = object.kind === 'PersistentVolume' && (object as PersistentVolume).spec?.claimRef?.name;
  if (claim) return [[WORDS.boundTo(claim)]];
  if (!/^(Cluster)?RoleBinding$/.test(object.kind)) return [];
  const { roleRef, subjects = [] } = object as RoleBinding;
  return subjects.slice(0, MOST_RELATIONS).map(({ name }) => [WORDS.grants(roleRef.name, name)]);
}

const MOST_RELATIONS = 3;

/** The workloads whose pods use the object with this key, whether it exists or not. */
function usersOf({ sheet }: FigureContext, key: string): Details {
  const { kind, namespace, name } = splitKey(key);
  return sheet.apps.all
    .filter(({ object }) =>
      referencesOf(object).some((one) => one.kind === kind && one.namespace === namespace && one.name === name),
    )
    .slice(0, MOST_RELATIONS)
    .map(({ object }) => [WORDS.usedBy(object.metadata.name)]);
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
