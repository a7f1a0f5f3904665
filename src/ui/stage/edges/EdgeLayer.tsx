import { memo, useId } from 'react';
import { hueOf } from '../../kit/hues.ts';
import { useSession } from '../../session/context.ts';
import { componentOf, hostOf } from '../../session/keys.ts';
import type { Mirror } from '../../session/mirror.ts';
import { useMirror } from '../../session/selectors.ts';
import { type Rect, svgPath } from '../geometry.ts';
import type { Edge, Layout } from '../layout/types.ts';
import { crosses } from '../messages/ways.ts';
import styles from './EdgeLayer.module.css';

interface EdgeLayerProps {
  readonly layout: Layout;
  /** Something is told: of the lines through the gutter only the ends stay. */
  readonly recedes: boolean;
  /** Where a sentence stands: no line runs through it. */
  readonly words: Rect | undefined;
}

/** The resting lines, below the cards. Decoration: what connects what is said by the parts themselves. */
export const EdgeLayer = memo(function EdgeLayer({ layout, recedes, words }: EdgeLayerProps) {
  const id = useId();
  const { width, height, edges, gutter } = layout;
  const lines = edges.filter(({ isHidden }) => isHidden !== true);
  const fades = Math.min(0.5, FADES / gutter.height);
  const isFree = !recedes && (words === undefined || !lines.some((edge) => crosses(edge, words)));
  return (
    <svg className={styles.layer} width={width} height={height} aria-hidden="true">
      <linearGradient id={`${id}fade`} x1="0" x2="0" y1="0" y2="1">
        <stop offset="0" stopOpacity="0" />
        <stop offset={fades} />
        <stop offset={1 - fades} />
        <stop offset="1" stopOpacity="0" />
      </linearGradient>
      <mask id={`${id}ends`} maskUnits="userSpaceOnUse" x="0" y="0" width={width} height={height}>
        <rect width={width} height={height} fill="white" />
        <rect {...gutter} fill={`url(#${id}fade)`} className={isFree ? styles.open : styles.closed} />
      </mask>
      <g mask={`url(#${id}ends)`}>
        {lines.map((edge) => (
          <Line key={edge.id} edge={edge} />
        ))}
      </g>
    </svg>
  );
});

/** So far into the gutter an end of a line is seen. */
const FADES = 34;

function Line({ edge }: { readonly edge: Edge }) {
  const { mirror } = useSession();
  const isCut = useMirror('any-machine', () => !isRunning(mirror, edge.from) || !isRunning(mirror, edge.to));
  const path = svgPath(edge.points);
  return (
    <path
      d={path}
      className={isCut ? `${styles.line} ${styles.cut}` : styles.line}
      style={{ d: `path("${path}")`, '--hue': hueOf(edge.component) }}
    />
  );
}

/** Whether there is somebody at this end of a line. */
function isRunning(mirror: Mirror, part: string): boolean {
  const component = componentOf(part);
  if (part.startsWith('node/')) return mirror.machine(part.slice(5))?.powered !== false;
  if (part.includes('@')) return mirror.machine(hostOf(part))?.running.includes(component) !== false;
  if (part === 'kubectl') return true;
  const process = part === 'cloud' ? 'cloud-controller-manager' : part;
  return mirror.machineNames().some((name) => mirror.machine(name)?.running.includes(process) === true);
}
