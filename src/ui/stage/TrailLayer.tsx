import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { componentOf } from '../../model/machines/address.ts';
import { boxesFor } from '../../scene/kit/focus.ts';
import { inset, svgPath } from '../../scene/kit/geometry.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { router } from '../../scene/kit/wires.ts';
import { useSession } from '../session/context.ts';
import type { Hop } from '../session/point-out.ts';
import styles from './TrailLayer.module.css';

/** What a panel points out: the wires that messages took, and the parts at their ends. */
export function TrailLayer({ scene }: { readonly scene: Scene }): ReactNode {
  const hops = useStore(useSession().trail, (state) => state.hops);
  if (hops.length === 0) return null;
  const route = router(scene.wires);
  const byId = new Map(scene.boxes.map((box) => [box.id, box]));
  const ends = hops.flatMap((hop) => (isDoneToPart(hop) ? [hop.to] : [hop.from, hop.to]));
  const boxOf = (end: string): Box | undefined =>
    boxesFor(end)
      .map((id) => byId.get(id))
      .find(Boolean);
  const boxes = new Set(ends.flatMap((end) => boxOf(end) ?? []));
  const wires = new Set(
    hops.filter((hop) => !isDoneToPart(hop)).flatMap(({ from, to }) => route(from, to)?.wire ?? []),
  );
  return (
    <svg className={styles.layer} width={scene.width} height={scene.height} aria-hidden="true" data-trail={hops.length}>
      {[...wires].map((wire) => (
        <path key={wire.id} d={svgPath(wire.points)} className={styles.line} />
      ))}
      {[...boxes].map((box) => (
        <rect key={box.id} {...inset(box, -3)} rx={12} className={styles.part} />
      ))}
    </svg>
  );
}

/** A fault or its end has not travelled on any wire, and neither has what stays in one place. */
const isDoneToPart = ({ from, to }: Hop): boolean =>
  from === to || (componentOf(from) === 'user' && componentOf(to) !== 'kubectl');
