import { lazy, type ReactNode } from 'react';
import { TEXT } from '../../../scene/kit/steps/text.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { ToolHeader } from '../../kit/ToolHeader.tsx';
import { useSession } from '../../session/context.ts';
import { arrange } from '../../session/dock.ts';
import type { StepsSide } from '../../session/dock-state.ts';
import { useView } from '../../session/selectors.ts';
import { MainSteps } from './main/MainSteps.tsx';
import styles from './main/Steps.module.css';

const SIDES = {
  main: MainSteps,
  messages: lazy(() => import('./messages/EveryMessage.tsx')),
} satisfies Record<StepsSide, unknown>;

/** What has happened: the main steps of the last story, or the same chain as every message. */
export default function Steps(): ReactNode {
  const session = useSession();
  const side = useView(({ dock }) => dock.steps);
  const Shown = SIDES[side];
  return (
    <div className={styles.steps}>
      <ToolHeader>
        <fieldset className={styles.sides} aria-label={TEXT.detail}>
          {(Object.keys(SIDES) as StepsSide[]).map((steps) => (
            <button
              key={steps}
              type="button"
              aria-pressed={steps === side}
              onClick={() => arrange(session, (dock) => ({ ...dock, steps }))}
            >
              {TEXT.sides[steps]}
            </button>
          ))}
        </fieldset>
      </ToolHeader>
      <div className={styles.side}>
        <Boundary resetKey={side}>
          <Shown />
        </Boundary>
      </div>
    </div>
  );
}
