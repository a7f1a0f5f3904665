import { lazy, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Beat } from '../../../../model/protocol/story.ts';
import type { Said } from '../../../../scene/health/what-is-said.ts';
import { creationStageOf, hasOwnWorkload } from '../../../../scene/kit/creation.ts';
import { includes } from '../../../../scene/kit/staging.ts';
import { beatText } from '../../../../words/first-words.ts';
import { useSession } from '../../../session/context.ts';
import { chainStore } from '../../../session/narration/chain.ts';
import { useMirror, useView } from '../../../session/selectors.ts';
import { type AtRestProps, HowItHappened, Named, Words } from '../../../stage/Diagram.tsx';
import styles from './Panel.module.css';
import { labStore } from './store.ts';
import { openTasksOf } from './Tasks.tsx';
import { TEXT } from './text.ts';
import { useSteps } from './use-steps.ts';

const Verdict = lazy(() => import('../../../features/health/AtRest.tsx'));
const RepairOfSaid = lazy(async () => ({
  default: (await import('../../../features/selection/RepairButton.tsx')).RepairOfSaid,
}));

/** The workshop says what to do next, so the sentence invites the reader to nothing. */
const AtRest = (props: AtRestProps): ReactNode => <Verdict {...props} isScripted />;

/** What stands below the lab's map. */
export function Sentence(): ReactNode {
  // Until then, only housekeeping happens, and the map does not draw that.
  const hasEvents = useMirror('frame', hasOwnWorkload);
  const showsCreation = useView((view) => includes(view, 'creation'));
  const stage = useMirror('frame', (mirror) => {
    if (mirror.store.getState().ready && mirror.machineNames().length === 0) return 'none';
    return showsCreation ? creationStageOf(mirror) : undefined;
  });
  const step = useStore(chainStore(useSession()), ({ chosen, recounted }) => recounted?.[chosen ?? -1]);
  useSteps();
  if (stage !== undefined)
    return (
      <div className={styles.sentence}>
        <p className={styles.creation}>
          <b>{stage === 'none' ? TEXT.creation.noCluster : TEXT.creation.lead}</b> {TEXT.creation[stage]}
        </p>
      </div>
    );
  return (
    <div className={styles.sentence}>
      <HowItHappened />
      {/* It stays at work behind a step, because the answer and its steps would otherwise go with it. */}
      <div className={styles.said} hidden={step !== undefined}>
        <Words AtRest={AtRest} hasEvents={hasEvents} Beside={Repair} />
      </div>
      <div className={styles.said} hidden={step === undefined} aria-live="polite">
        {step && <Step beat={step} />}
      </div>
    </div>
  );
}

function Step({ beat }: { readonly beat: Beat }): ReactNode {
  const { lead, rest } = beatText(beat.fact);
  return (
    <p className={styles.step}>
      <b>
        <Named text={lead} objects={beat.objects} />
      </b>{' '}
      <Named text={rest} objects={beat.objects} />
    </p>
  );
}

/** It would do the work of an open task, or come between the commands of a block. */
function Repair({ said }: { readonly said: Said }): ReactNode {
  const lab = labStore(useSession());
  const isFree = useStore(lab, (state) => state.queue.length === 0 && openTasksOf(state).length === 0);
  const isOfTrouble = said.voice === 'finding' || said.voice === 'answer';
  const tell = (command: string): void => lab.setState({ remark: command ? TEXT.repaired(command) : undefined });
  return isFree && isOfTrouble && <RepairOfSaid said={said} onRepair={tell} />;
}
