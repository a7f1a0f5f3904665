/** Draws what a task still lacks as outlines, in the places that it will have on the map. */

import type { Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { keyIn, splitKey } from '../../model/objects/keys.ts';
import { withPreview } from '../../model/objects/with-preview.ts';
import type { Target, WantedPods } from '../../model/pictures/target.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { Apps } from '../kit/apps.ts';
import { BRAND, mix } from '../kit/colours.ts';
import { bottom, centre, point, rect } from '../kit/geometry.ts';
import type { Box, Mark, Scene, View } from '../kit/scene.ts';
import { box, glyph, placed } from '../kit/sheet/marks.ts';
import { SMALL, text, widestOf } from '../kit/sheet/type.ts';
import { isActive } from '../kit/sheet/workloads.ts';
import { NOT_YET } from './contents/pod-looks.ts';
import { PLAIN } from './lesson/text.ts';

const OUTLINE = { fill: mix(BRAND, 5), stroke: BRAND, strokeWidth: 2, isDashed: true };
const FLAG = 'M6 21 L6 4 L18 4 L15 8.5 L18 13 L6 13';

/** The map is laid out as if the target were there, so that nothing moves when the reader's work takes its place. */
export const withTarget =
  (map: View, target: Target): View =>
  (state, focus, size) => {
    const real = map(state, focus, size);
    const missing = missingIn(state, target);
    if (missing.length === 0) return real;
    const scene = map(withPreview(state, missing), focus, size);
    return {
      ...scene,
      boxes: outlined(scene, missing).map(spokenAs(real)),
      situation: real.situation,
      table: real.table,
    };
  };

/** What is really there counts no outlines among its pods when it is read aloud. */
function spokenAs({ boxes }: Scene): (box: Box) => Box {
  const real = new Map(boxes.map((one) => [one.id, one]));
  return (one) => {
    const { label, tooltip } = real.get(one.id) ?? one;
    return { ...one, label: label ?? one.label, tooltip };
  };
}

function missingIn(state: ClusterState, { objects, workloads }: Target): KubernetesObject[] {
  const absent = objects.filter((one) => state.object(keyIn(one)) === undefined);
  const apps = new Apps(withPreview(state, absent));
  return [...absent, ...workloads.flatMap((wanted) => missingPods(apps, wanted))].map((one) =>
    // A pod that has finished is neither counted nor given any room.
    one.kind === 'Pod'
      ? { ...one, metadata: { ...one.metadata, creationTimestamp: NOT_YET }, status: { phase: 'Succeeded' } }
      : one,
  );
}

function missingPods(apps: Apps, { owner, pods, needsNodes }: WantedPods): Pod[] {
  const app = apps.of(owner);
  if (app === undefined) return [];
  const present = app.pods.filter((pod) => isActive(pod) && pod.spec.nodeName);
  const open = [...pods];
  for (const { spec } of present) {
    const index = open.findIndex((pod) => pod.spec.nodeName === spec.nodeName);
    if (index >= 0) open.splice(index, 1);
  }
  const { apiVersion, kind, metadata } = app.object;
  const ownerReferences = [{ apiVersion, kind, name: metadata.name, uid: metadata.uid ?? '', controller: true }];
  return open.slice(0, needsNodes ? undefined : Math.max(0, pods.length - present.length)).map((pod) => ({
    ...pod,
    metadata: {
      ...pod.metadata,
      name: `${pod.metadata.name.slice(0, -1)}_${pods.indexOf(pod)}`,
      ownerReferences,
    },
  }));
}

function outlined({ boxes }: Scene, missing: readonly KubernetesObject[]): Box[] {
  const keys = new Set(missing.map(keyIn));
  const nodes = new Set(missing.map((one) => (one as Pod).spec?.nodeName));
  const keyOf = ({ pods, selects }: Box): string | undefined => {
    const shown = pods ?? (selects?.type === 'object' ? [selects.key] : []);
    return shown.every((key) => keys.has(key)) ? shown[0] : undefined;
  };
  const sizes = boxes.flatMap(({ marks }) => marks.flatMap((mark) => (mark.type === 'text' ? mark.size : [])));
  const scale = Math.min(...sizes) / SMALL;
  return boxes.flatMap((one) => {
    const key = keyOf(one);
    if (key !== undefined) return one.pods ? podOutline(one, scale) : objectOutline(one, key, scale);
    // Such a box is a ground, a caption or a button of the thing that its id ends with.
    const [part, ...rest] = one.id.split('/');
    return keys.has(rest.join('/')) || (part === 'word' && nodes.has(rest[0])) ? [] : one;
  });
}

function objectOutline(real: Box, key: string, scale: number): Box {
  const { kind, name } = splitKey(key);
  const area = rect(0, 0, real.width / scale, real.height / scale);
  const { y } = centre(area);
  const title = `${kind} ${name}`;
  const label = PLAIN.target.object(title);
  const width = area.width - 40;
  const hasFlag = widestOf([label]) <= width;
  const shown = real.marks.flatMap((mark) => (mark.type === 'text' ? { ...mark, colour: BRAND } : []));
  const frame = box(area, { ...OUTLINE, radius: kind === 'Service' ? 17 : 8 });
  const words = [
    glyph(point(18, y), FLAG, 18, BRAND),
    ...text(point(32, y), label, { width, align: 'start', isBold: true, colour: BRAND }),
  ];
  return outline(real, label, hasFlag ? scaled([frame, ...words], scale) : [...scaled([frame], scale), ...shown]);
}

function podOutline(real: Box, scale: number): Box {
  const count = real.pods?.length ?? 1;
  const tile = real.marks.find((mark) => mark.type === 'rect' && mark.stroke !== undefined);
  const { x, y, width } = tile?.type === 'rect' ? tile : rect(0, 0, real.height, real.height);
  const area = rect(x / scale, y / scale, width / scale, width / scale);
  const at = centre(area);
  const style = { width: area.width, isBold: true, colour: BRAND };
  const hasWord = count === 1 && widestOf([PLAIN.target.word]) + 8 <= area.width;
  const marks = [
    box(area, { ...OUTLINE, radius: 0.26 * area.width }),
    ...(count > 1
      ? text(at, String(count), style)
      : [glyph(point(at.x, at.y - (hasWord ? 12 : 0)), FLAG, (hasWord ? 0.34 : 0.5) * area.width, BRAND)]),
    ...(hasWord ? text(point(at.x, bottom(area) - 0.26 * area.width), PLAIN.target.word, style) : []),
  ];
  return outline(real, PLAIN.target.pods(count), scaled(marks, scale));
}

const scaled = (marks: readonly Mark[], scale: number): Mark[] => marks.map((mark) => placed(mark, point(0, 0), scale));

function outline({ id, x, y, width, height, layer }: Box, label: string, marks: readonly Mark[]): Box {
  return { id: `target/${id}`, x, y, width, height, layer, marks, label, tooltip: label };
}
