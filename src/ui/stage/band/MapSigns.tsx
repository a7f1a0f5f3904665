import type { ReactNode } from 'react';
import { APP_COLOURS, GOOD, inkOf, OUTLINE, pipeOf, SURFACE, SYSTEM_COLOUR } from '../../../scene/kit/colours.ts';
import { TEXT } from '../../../scene/kit/diagram-text.ts';
import { markShapes } from '../../../scene/kit/drawing/shapes.ts';
import { badge } from '../../../scene/kit/sheet/component-card.ts';
import { GLYPHS } from '../../../scene/kit/sheet/glyphs.ts';
import { around, box, type Drawing, disc, glyph, marksOf, shifted } from '../../../scene/kit/sheet/marks.ts';
import { tileBody } from '../../../scene/kit/sheet/pods.ts';
import { ring } from '../../../scene/map/drawing/shapes.ts';
import { Shapes } from '../../kit/Shapes.tsx';
import styles from './Legend.module.css';

const MIDDLE = { x: 13, y: 13 };
const [APP = SYSTEM_COLOUR, NEXT_VERSION = SYSTEM_COLOUR] = APP_COLOURS;
const dot = (x: number): Drawing => disc(shifted(MIDDLE, x), 3, { fill: APP, stroke: inkOf(APP), strokeWidth: 1 });

const SIGNS: readonly (readonly [keyof typeof TEXT.signs, Drawing])[] = [
  ['acting', badge(MIDDLE, 'scheduler', 22, 'acting')],
  ['down', badge(MIDDLE, 'scheduler', 22, 'down')],
  ['leader', glyph(MIDDLE, GLYPHS.crown, 16, GOOD)],
  ['endpoint', disc(MIDDLE, 5, { fill: APP, stroke: inkOf(APP), strokeWidth: 1.2 })],
  ['unready', disc(MIDDLE, 5, { fill: SURFACE, stroke: OUTLINE, strokeWidth: 1.2 })],
  ['rules', [box(around(MIDDLE, 24, 14), { fill: SURFACE, stroke: OUTLINE, strokeWidth: 1 }), [-4, 4].map(dot)]],
  [
    'pipe',
    [
      box(around(MIDDLE, 26, 5), { fill: pipeOf(APP) }),
      disc(MIDDLE, 4.5, { fill: inkOf(APP), stroke: SURFACE, strokeWidth: 1.5 }),
    ],
  ],
  ['versions', [APP, NEXT_VERSION].map((colour, i) => tileBody(shifted(MIDDLE, 13 * i - 6.5), 11, 'ready', colour))],
  ['wait', ring(MIDDLE, 0.3, 6)],
];

/** The map's own signs, for the legend. */
export function MapSigns(): ReactNode {
  return (
    <ul className={styles.list}>
      {SIGNS.map(([name, drawing]) => (
        <li key={name} className={styles.entry}>
          <svg width={26} height={26} aria-hidden="true">
            <Shapes shapes={marksOf(drawing).flatMap(markShapes)} />
          </svg>
          {TEXT.signs[name]}
        </li>
      ))}
    </ul>
  );
}
