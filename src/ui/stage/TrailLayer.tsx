import type { CSSProperties, ReactNode } from 'react';
import { useStore } from 'zustand';
import { componentOf } from '../../model/machines/address.ts';
import { hueOf } from '../../scene/kit/colours.ts';
import { boxesFor } from '../../scene/kit/focus.ts';
import { inset, svgPath } from '../../scene/kit/geometry.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import { router } from '../../scene/kit/wires.ts';
import { useSession } from '../session/context.ts';
import type { Hop } from '../session/trail.ts';
import styles from './TrailLayer.module.css';

/** What a panel points out: the wires that messages took, and the parts at their ends. */
export function TrailLayer({ scene }: { readonly scene: Scene }): ReactNode {
  const hops = useStore(useSession().trail, (state) => state.hops);
  if (hops.length === 0) return null;
  const route = router(scene.wires);
  const byId = new Map(scene.boxes.map((box) => [box.id, box]));
  const ends = hops.flatMap((hop) => (isDoneToPart(hop) ? [hop.to] : [hop.from, hop.to]));
  const boxes = new Map(
    ends.map((end) => [
      boxesFor(end)
        .map((id) => byId.get(id))
        .find(Boolean),
      end,
    ]),
  );
  const wires = new Map(hops.filter((hop) => !isDoneToPart(hop)).map(({ from, to }) => [route(from, to)?.wire, from]));
  const hue = (address: string): CSSProperties => ({ '--hue': hueOf(componentOf(address)) });
  return (
    <svg className={styles.layer} width={scene.width} height={scene.height} aria-hidden="true" data-trail={hops.length}>
      {[...wires].map(
        ([wire, from]) =>
          wire && <path key={wire.id} d={svgPath(wire.points)} className={styles.line} style={hue(from)} />,
      )}
      {[...boxes].map(
        ([box, end]) =>
          box && <rect key={box.id} {...inset(box, -3)} rx={12} className={styles.part} style={hue(end)} />,
      )}
    </svg>
  );
}

/** A fault or its end has not travelled on any wire. */
const isDoneToPart = ({ from, to }: Hop): boolean => componentOf(from) === 'user' && componentOf(to) !== 'kubectl';
