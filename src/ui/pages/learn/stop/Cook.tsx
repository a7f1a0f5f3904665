import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { CookLines } from '../../../../lessons/format/lesson.ts';
import { errorIn } from '../../../../model/text/common-mistakes.ts';
import { ON_APP } from '../../../../scene/kit/colours.ts';
import { Prose } from '../../../kit/Prose.tsx';
import { useEndedAsScripted, useOffScript } from '../../../lessons/player/off-script.ts';
import { latestStore } from '../../../lessons/tasks/use-marking.ts';
import { useSession } from '../../../session/context.ts';
import styles from './cook.module.css';
import { TEXT } from './text.ts';

const SKIN = '#ffd9b8';
const HAIR = '#5a3420';
const CHEEK = '#ff9f8a';

/** His brows and eyes as lines, his pupils, and his mouth. */
const FACES = {
  smug: {
    lines: 'M39 54l15 5M81 54l-15 5',
    eyes: 'M45 65a3 3 0 106 0 3 3 0 10-6 0M71 65a3 3 0 106 0 3 3 0 10-6 0',
    mouth: 'M50 86q11 8 23-3q-12 4-23 3z',
  },
  laughing: {
    lines: 'M39 55q7-5 14-1M81 55q-7-5-14-1M41 66q6-7 12 0M67 66q6-7 12 0',
    eyes: '',
    mouth: 'M48 83h24q-2 13-12 13t-12-13z',
  },
  beaten: {
    lines: 'M39 59l14-5M81 59l-14-5',
    eyes: 'M44 67a3 3 0 106 0 3 3 0 10-6 0M70 67a3 3 0 106 0 3 3 0 10-6 0',
    mouth: 'M52 92q8-10 16 0q-8-3-16 0z',
  },
} as const;

/** The course's troublemaker looks over the task's card. He enjoys a failed command, and with nothing to lose he is cheerful throughout. */
export function Cook({ lines: { taunt, defeat } }: { readonly lines: CookLines }): ReactNode {
  const hasSlipped = useStore(
    latestStore(useSession()),
    ({ damage, output = '' }) => damage?.isGone === true || errorIn(output) !== undefined,
  );
  const { ending } = useOffScript();
  const isBeaten = useEndedAsScripted() && defeat !== undefined;
  const mood = isBeaten ? 'beaten' : defeat === undefined || hasSlipped ? 'laughing' : 'smug';
  const text = isBeaten ? defeat : taunt;
  const { lines, eyes, mouth } = FACES[mood];
  if (text === undefined || ending.length > 0) return null;
  return (
    <figure className={styles.cook} data-mood={mood}>
      <svg viewBox="0 0 120 108" role="img" aria-label={TEXT.cook}>
        <g stroke={ON_APP} strokeWidth={2.5} strokeLinejoin="round" strokeLinecap="round">
          <path fill={SKIN} d="M31 62a7 7 0 100 14h58a7 7 0 100-14z" />
          <path fill={SKIN} d="M33 46q-9 54 27 55t27-55z" />
          <path fill={CHEEK} stroke="none" d="M36 76a5 4 0 1010 0 5 4 0 10-10 0M74 76a5 4 0 1010 0 5 4 0 10-10 0" />
          <path fill="none" d={lines} />
          <path fill={ON_APP} stroke="none" d={eyes} />
          <path fill="#fff" strokeWidth={2} d={mouth} />
          <path fill={HAIR} strokeWidth={2} d="M60 77q-8-4-15 2t-13-4q0 14 28 7q28 7 28-7q-6 10-13 4t-15-2z" />
          <path fill={CHEEK} strokeWidth={2} d="M54 73a6 5 0 1012 0 6 5 0 10-12 0" />
          <g className={styles.hat} fill="#fff">
            <path d="M35 38a14 14 0 116-26 22 19 0 0138 0 14 14 0 116 26z" />
            <path d="M33 37h54v11h-54z" />
          </g>
          <path
            fill={SKIN}
            strokeWidth={2}
            d="M6 103q0-12 11-12t11 12q0 4-11 4t-11-4M13 100v6M21 100v6M92 103q0-12 11-12t11 12q0 4-11 4t-11-4M99 100v6M107 100v6"
          />
        </g>
      </svg>
      <figcaption key={text}>
        <Prose text={text} />
      </figcaption>
    </figure>
  );
}
