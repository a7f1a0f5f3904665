import { type CSSProperties, type ReactNode, type RefObject, useLayoutEffect, useState } from 'react';
import type { Beat } from '../../../../model/protocol/story.ts';
import { ICONS } from '../../../../scene/kit/drawing/icons.ts';
import type { Size } from '../../../../scene/kit/geometry.ts';
import type { Moment } from '../../../../scene/kit/steps/moments.ts';
import { TEXT } from '../../../../scene/kit/steps/text.ts';
import { edgesOf, faredBetween, placeOf } from '../../../../scene/kit/steps/users-bar.ts';
import { minuteText } from '../../../kit/time.ts';
import { useSession } from '../../../session/context.ts';
import { pointOut } from '../../../session/point-out.ts';
import { useSlowMirror } from '../../../session/use-slow.ts';
import styles from './Steps.module.css';

interface UsersBarProps {
  readonly moments: readonly Moment[];
  readonly beats: readonly Beat[];
  /** Its children are the waits and the moments, under which the bar runs. */
  readonly columns: RefObject<HTMLElement | null>;
  readonly size: Size | undefined;
}

/** When the users' requests were answered, and when they failed. */
export function UsersBar({ moments, beats, columns, size }: UsersBarProps): ReactNode {
  const session = useSession();
  const requests = useSlowMirror('record', ({ record }) => record.requests) ?? [];
  const [xs, setXs] = useState<readonly number[]>([]);
  const known = requests.at(-1)?.to ?? 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the columns move when these change.
  useLayoutEffect(() => {
    const all = [...(columns.current?.children ?? [])] as HTMLElement[];
    const last = all.at(-1);
    setXs([...all.map(({ offsetLeft }) => offsetLeft), last ? last.offsetLeft + last.offsetWidth : 0]);
  }, [columns, moments, size]);
  const edges = edgesOf(moments, beats, known);
  const stretches = faredBetween(requests, edges[0] ?? 0, edges.at(-1) ?? 0, beats);
  if (stretches.length === 0) return null;
  const xOf = (at: number): number => placeOf(at, edges, xs);
  return (
    <ol
      className={styles.users}
      aria-label={TEXT.users.label}
      style={{ '--begins': `${xOf(stretches[0]?.from ?? 0)}px` } as CSSProperties}
      onPointerEnter={() => pointOut(session, [{ from: 'users', to: 'users' }])}
      onPointerLeave={() => pointOut(session)}
    >
      {stretches.map(({ from, to, isBad, label }, i) => {
        const times = [from, to].map((at) => minuteText(at).replace(/^0/, '')).join('–');
        return (
          <li
            key={from}
            title={`${times} ${label}`}
            data-is-bad={isBad}
            style={{ '--width': `${xOf(to) - xOf(from)}px` } as CSSProperties}
          >
            <span>
              {i === 0 && (
                <svg viewBox="0 0 20 20" aria-hidden="true">
                  <path d={ICONS.users} />
                </svg>
              )}
              <time>{times}</time> <span>{label}</span>
            </span>
          </li>
        );
      })}
    </ol>
  );
}
