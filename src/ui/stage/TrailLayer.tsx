import { memo } from 'react';
import { useStore } from 'zustand';
import { hueOf } from '../kit/hues.ts';
import { useSession } from '../session/context.ts';
import { componentOf } from '../session/keys.ts';
import type { Hop } from '../session/trail.ts';
import { svgPath } from './geometry.ts';
import type { Layout } from './layout/types.ts';
import { partIn, placesOf } from './parts.ts';
import { routesOf } from './routes.ts';
import styles from './TrailLayer.module.css';

/** What a panel points out: the lines that messages took, and the parts at their ends. */
export const TrailLayer = memo(function TrailLayer({ layout }: { readonly layout: Layout }) {
  const session = useSession();
  const hops = useStore(session.trail, (state) => state.hops);
  const routes = routesOf(layout);
  const places = placesOf(layout);
  if (hops.length === 0) return null;
  const ends = hops.flatMap((hop) => (isDeed(hop) ? [hop.to] : [hop.from, hop.to]));
  const parts = new Map(ends.map((end) => [partIn(places, end) ?? '', end]));
  const lines = new Map(
    hops
      .filter((hop) => !isDeed(hop))
      .map(({ from, to }) => [`${from} ${to}`, { from, path: routes.between(from, to) }]),
  );
  return (
    <svg
      className={styles.layer}
      width={layout.width}
      height={layout.height}
      aria-hidden="true"
      data-trail={hops.length}
    >
      {[...lines].map(
        ([id, { from, path }]) =>
          path && (
            <path
              key={id}
              d={svgPath(path.points)}
              className={styles.line}
              style={{ '--hue': hueOf(componentOf(from)) }}
            />
          ),
      )}
      {[...parts].map(([id, end]) => {
        const rect = places.get(id);
        const isPill = id === 'kubectl';
        return (
          rect && (
            <rect
              key={id}
              x={rect.x - 3}
              y={rect.y - 3}
              width={rect.width + 6}
              height={rect.height + 6}
              rx={isPill ? rect.height / 2 + 3 : 8}
              className={styles.part}
              style={{ '--hue': hueOf(componentOf(end)) }}
            />
          )
        );
      })}
    </svg>
  );
});

/** What is done to a part itself, a fault or its end, has not travelled. */
const isDeed = ({ from, to }: Hop): boolean => componentOf(from) === 'user' && componentOf(to) !== 'kubectl';
