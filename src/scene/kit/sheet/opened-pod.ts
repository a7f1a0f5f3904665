/** A pod that is drawn large, with its containers inside it. */

import type { Container, ContainerStatus, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { ContainerName } from '../../../model/pictures/containers.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { namespaceFlagOf } from '../../../model/protocol/command-line.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { INK, inkOf, mix, OUTLINE, SOFT, SURFACE } from '../colours.ts';
import { inset, type Point, type Rect } from '../geometry.ts';
import type { Colour } from '../scene.ts';
import { podLabel } from '../status.ts';
import { remove, typed } from './acts.ts';
import { box, type Drawing, shifted } from './marks.ts';
import { podName, tileOf } from './pods.ts';
import type { Sheet } from './sheet.ts';
import { named, TITLE } from './type.ts';

/** A tile that is cut open: its colour is left as a rim. */
export const shell = (area: Rect, colour: Colour, rim: number): Drawing => [
  box(area, { radius: 32, fill: colour, stroke: inkOf(colour) }),
  box(inset(area, rim), { radius: 32 - rim, fill: mix(colour, 16) }),
];

/** The pod's outline and name. It is dashed until it has a node. Its contents begin 56 lower. */
export function addOpenedPod(sheet: Sheet, pod: Pod, area: Rect, nameWidth = area.width - 48): void {
  const key = keyIn(pod);
  const { colour, state } = tileOf(sheet, pod);
  const isPlaced = pod.spec.nodeName !== undefined;
  const at: Point = shifted(area, 24, 30);
  sheet.backdrop(
    key,
    [
      isPlaced
        ? shell(area, state === 'gone' ? OUTLINE : colour, sheet.by(8, 4))
        : box(area, { radius: 34, fill: SURFACE, stroke: INK, isDashed: true }),
      named(at, 'Pod', podName(sheet, key), { width: nameWidth, size: TITLE, align: 'start', kindColour: INK }),
    ],
    { label: podLabel(sheet.state, pod), selects: { type: 'object', key } },
  );
}

/** The ground of something in a pod. It is dashed while that does not run or exist. */
export const card = (area: Rect, isThere = true): Drawing =>
  box(area, { radius: 16, fill: SURFACE, stroke: isThere ? INK : SOFT, isDashed: !isThere });

export const statusOf = ({ status }: Pod, { name }: Container): ContainerStatus | undefined =>
  [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])].find((one) => one.name === name);

/** How the engine's queries name a container. */
export const containerName = ({ metadata, spec }: Pod, { name }: Container): ContainerName => ({
  pod: `${metadata.namespace}/${metadata.name}`,
  node: spec.nodeName ?? '',
  container: name,
});

export const crash = ({ metadata }: Pod, { name }: Container): Act => ({
  act: 'inject',
  fault: { kind: 'container-crash', target: `${metadata.namespace}/${metadata.name}/${name}` },
});

/** Deletes a pod, if a controller will make a new one. */
export function replacement(pod: Pod): Act | undefined {
  const isReplaced = !['Node', undefined].includes(controllerOf(pod)?.kind);
  return isReplaced && pod.metadata.deletionTimestamp === undefined ? remove(keyIn(pod)) : undefined;
}

export function exec({ metadata, spec }: Pod, { name }: Container, command: readonly string[]): Act {
  const container = spec.containers.length > 1 || spec.initContainers ? ['-c', name] : [];
  return typed(
    sh`kubectl exec ${metadata.name ?? ''} ${namespaceFlagOf(metadata.namespace)} ${container} -- ${command}`,
  );
}
