/** A picture about a control plane node shows it in place of the workers, with the pods that its kubelet runs from files. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { viewOf } from '../../../model/views/components.ts';
import { BAD, BRAND, INK, SYSTEM_COLOUR } from '../../kit/colours.ts';
import { centre, type Point, point, rect } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { arrow, type Drawing, faded, glyph, shifted } from '../../kit/sheet/marks.ts';
import { workersOf } from '../../kit/sheet/nodes.ts';
import { addPod } from '../../kit/sheet/pods.ts';
import { cross } from '../../kit/sheet/shapes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { text } from '../../kit/sheet/type.ts';
import { COMPONENT_NAMES } from '../contents/components.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import type { Parts } from '../parts.ts';
import { TEXT } from '../text.ts';

const PARTS = ['apiserver', 'controller-manager', 'scheduler', 'etcd'] as const;
const CLOUD = 'cloud-controller-manager';
export const STATIC_PODS_HEIGHT = 190;
const POD_SIZE = 56;
/** A file, its arrow and its pod need this much width. */
const PLACE_WIDTH = 150;

/** A node that also runs the reader's pods is drawn as a worker. */
export function controlPlaneNode(sheet: Sheet, parts: Parts): string | undefined {
  const name = sheet.subject?.replace('Node//', '') ?? '';
  const isOwn = sheet.state.machine(name)?.role === 'control-plane' && !workersOf(sheet).includes(name);
  return isOwn && parts.has('apiserver') && sheet.state.podsOnNode(name).every(isSystemKey) ? name : undefined;
}

/** Each part has a place of its own, with the file that the kubelet has read and the pod that it has made of it. */
export function addStaticPods({ sheet, contents, layout: { grid } }: MapDrawing): void {
  const [name = ''] = contents.nodes;
  const pods = objectsOf<Pod>(sheet.state, sheet.state.podsOnNode(name));
  const kubelet = viewOf(sheet.state.component(`kubelet@${name}`), 'kubelet');
  const hasCloud = sheet.state.component(`${CLOUD}@${name}`) !== undefined;
  const parts = hasCloud ? ([...PARTS, CLOUD] as const) : PARTS;
  const columns = hasCloud && grid.width >= 3 * PLACE_WIDTH ? 3 : 2;
  const width = grid.width / columns;
  const height = grid.height / Math.ceil(parts.length / columns);
  for (const [i, part] of parts.entries()) {
    const podName = part === 'etcd' || part === CLOUD ? `${part}-${name}` : `kube-${part}-${name}`;
    const isOwn = (key: string): boolean => key.endsWith(podName);
    const pod = pods.find(({ metadata }) => isOwn(metadata.name));
    // Only etcd may run on other machines.
    if (pod === undefined && part === 'etcd') continue;
    const hasFile = kubelet?.pods.some(({ key, isStatic, stage }) => isStatic && stage === 'sync' && isOwn(key));
    const { x, y } = centre(
      rect(grid.x + (i % columns) * width, grid.y + Math.floor(i / columns) * height, width, height),
    );
    const isRunning = sheet.state.component(`${part}@${name}`)?.running;
    if (hasFile !== undefined) sheet.add(`file/${part}`, manifest(point(x - 42, y - 16), hasFile));
    if (pod !== undefined)
      addPod(sheet, pod, point(x + 42, y - 16), POD_SIZE, {
        layer: 'control',
        tile: { colour: SYSTEM_COLOUR, ...(!isRunning && { state: 'gone' }) },
      });
    const title = part === 'controller-manager' ? TEXT.controllers : COMPONENT_NAMES[part];
    sheet.add(
      `word/${part}`,
      text(point(x, y + 32), title, { width, isBold: true, isName: true, colour: isRunning ? INK : BAD }),
    );
  }
}

const manifest = (at: Point, isRead: boolean): Drawing =>
  isRead
    ? [glyph(at, GLYPHS.fileText, 62, INK, 1.5), arrow([shifted(at, 26), shifted(at, 54)], BRAND)]
    : [faded(glyph(at, GLYPHS.fileText, 62, BAD, 1.5), true), cross(shifted(at, 18, 14))];
