import { memo, useEffect, useId, useRef } from 'react';
import { prefersReducedMotion } from '../../../worker/client.ts';
import { hueOf } from '../../kit/hues.ts';
import { CLOUD, CLOUD_HOST } from '../../session/cloud.ts';
import { useSession } from '../../session/context.ts';
import { followOne } from '../../session/followed-request.ts';
import { type End, endsOf } from '../../session/request-ends.ts';
import { useMachine, useMirror, useRevision } from '../../session/selectors.ts';
import { entryOf, mainUsers } from '../../session/users.ts';
import { type Point, type Rect, svgPath } from '../geometry.ts';
import type { Layout } from '../layout/types.ts';
import card from '../nodes/card.module.css';
import { fitting } from '../nodes/fitting.ts';
import { useRole } from '../telling.ts';
import { TEXT } from '../text.ts';
import styles from './StrandLayer.module.css';
import { type Strand, strandsOf, tabOf, trunkAt } from './strands.ts';

/** Where requests end; renders only when that changes, not with every request. */
export const useEnds = (): readonly End[] => {
  const { mirror } = useSession();
  return JSON.parse(useMirror('users', () => JSON.stringify(endsOf(mirror, mainUsers(mirror.users))))) as End[];
};

/** The ways of requests. A press on one follows its newest request; the keyboard has the keys of the Users for that. */
export const StrandLayer = memo(function StrandLayer({
  layout,
  words,
}: {
  readonly layout: Layout;
  readonly words: Rect | undefined;
}) {
  const session = useSession();
  const ends = useEnds();
  const entry = useMirror('users', () => entryOf(session.mirror, mainUsers(session.mirror.users)));
  const role = useRole('users');
  const id = useId();
  // Pods take other seats.
  useRevision();
  const strands = strandsOf(session, layout, entry, ends).toSorted((a, b) => Number(a.isBad) - Number(b.isBad));
  if (strands.length === 0) return null;
  const { width, height } = layout;
  const tab = tabOf(layout, entry);
  const holes = [{ x: 0, y: 0, width, height }, ...inTheWay(layout, entry), ...(words ? [words] : [])];
  return (
    <div key={layout.under.y} className={styles.layer} data-role={role} aria-hidden="true">
      <svg width={width} height={height} aria-hidden="true">
        <clipPath id={id}>
          <path
            clipRule="evenodd"
            d={holes.map((one) => `M${one.x} ${one.y}h${one.width}v${one.height}h${-one.width}z`).join('')}
          />
        </clipPath>
        {strands.map((strand) => (
          <OneStrand key={strand.id} strand={strand} clip={`url(#${id})`} />
        ))}
      </svg>
      {tab !== undefined && <Tab place={tab} node={entry!} ends={ends} />}
    </div>
  );
});

/** Strands pass behind what has words where they run. */
function inTheWay(layout: Layout, entry: string | undefined): readonly Rect[] {
  const { services, cards, hasBand, under, measures } = layout;
  const isFree = hasBand === true && trunkAt(layout, entry) > under.x + measures.text;
  const others = ['no-service', 'system-services', ...(entry === CLOUD_HOST ? [] : [CLOUD])].flatMap(
    (id) => cards[id] ?? [],
  );
  return isFree ? others : [...others, ...services.map(({ rect }) => rect)];
}

/** A request is over too soon to be seen: its way stays lit for so long. */
const GLOWS_MS = 500;

function OneStrand({ strand: { points, ends, isBad }, clip }: { readonly strand: Strand; readonly clip: string }) {
  const session = useSession();
  const glow = useRef<SVGPathElement>(null);
  useEffect(() => {
    let light: Animation | undefined;
    return session.mirror.subscribe('users', () => {
      if (light?.playState === 'running') return;
      const { ended = [] } = mainUsers(session.mirror.users) ?? {};
      if (!ended.some(({ endpoint }) => ends.some((end) => end.endpoint === endpoint)) || prefersReducedMotion())
        return;
      light = glow.current?.animate({ opacity: [1, 0] }, { duration: GLOWS_MS, easing: 'steps(5)' });
    });
  }, [session, ends]);
  const d = svgPath(points);
  const { endpoint } = ends.find((end) => end.isBad === isBad) ?? {};
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the Users have keys that do the same.
    <g
      className={`nopan ${styles.strand}`}
      data-strand={isBad ? 'bad' : 'good'}
      onClick={() => void followOne(session, { endpoint, isBad })}
    >
      <title>{isBad ? TEXT.followFailed : TEXT.followOne}</title>
      <g clipPath={clip}>
        <path className={styles.reach} d={d} />
        <path d={d} />
        <path ref={glow} className={styles.glow} d={d} />
      </g>
      <Tip from={points.at(-2)!} at={points.at(-1)!} isBad={isBad} />
    </g>
  );
}

/** A cross where requests come to nothing, else a head where there is room for one. */
function Tip({ from, at, isBad }: { readonly from: Point; readonly at: Point; readonly isBad: boolean }) {
  return (
    <g className={styles.tip} style={{ transform: `translate(${at.x}px, ${at.y}px)` }}>
      {isBad && <circle r="10" />}
      {isBad && <path className={styles.cross} d="m-3.5-3.5 7 7m0-7-7 7" />}
      {!isBad && from.y - at.y > 20 && <path d="m-6 6 6-6 6 6" strokeWidth="3" strokeLinecap="round" />}
    </g>
  );
}

function Tab({ place, node, ends }: { readonly place: Rect; readonly node: string; readonly ends: readonly End[] }) {
  const { mirror } = useSession();
  const isOn = useMachine(node)?.powered === true;
  const { service, spec } = mainUsers(mirror.users) ?? {};
  const isPicked = service !== undefined && !spec?.keepAlive && ends.length > 1;
  const says = !isOn ? TEXT.entryDown : isPicked ? TEXT.rulesPick : TEXT.entry;
  return (
    <span
      className={styles.tab}
      style={{ transform: `translate(${place.x}px, ${place.y}px)`, height: place.height, '--hue': hueOf('kube-proxy') }}
    >
      <i className={card.mark} />
      {fitting(says, place.width - 44)}
    </span>
  );
}
