import { type FormEvent, type ReactNode, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import {
  type ImportChoice,
  type ImportResult,
  isOfDump,
  RELEASE_NAME,
  type Repository,
} from '../../../model/import/protocol.ts';
import { COPY_TEXT } from '../../../own-app/wording/copy-text.ts';
import { someOf, TEXT } from '../../../own-app/wording/text.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import parts from '../../kit/Form.module.css';
import { useSession } from '../../session/context.ts';
import { Choices } from './Choices.tsx';
import { EmptyChoice, SizeChoice } from './ClusterChoice.tsx';
import { CopyProject } from './CopyProject.tsx';
import { carryOut, copyToTerminal, type Imported, openInEditor } from './carry-out.ts';
import { expectedCluster, isLoose, type Situation, type Wishes } from './destination.ts';
import styles from './Import.module.css';
import { closeImport, importStore } from './open.ts';
import { Outcome, Plan } from './Plan.tsx';
import { presentCluster } from './present-cluster.ts';
import { usePlan } from './use-plan.ts';

/** Offers the ways to deploy a repository, and what its app expects from the cluster. */
export default function ImportDialog(): ReactNode {
  const session = useSession();
  const { repository, seq, reading } = useStore(importStore(session));
  if (repository === undefined)
    return (
      <Dialog title={TEXT.import} closeLabel={TEXT.close} onClose={() => closeImport(session)}>
        <Busy text={reading ? TEXT.readingSome(reading) : TEXT.reading} done={reading && reading.done / reading.all} />
      </Dialog>
    );
  const name = isLoose(repository) ? someOf(repository.named ?? []) : repository.name;
  return (
    <Dialog title={TEXT.title(name)} closeLabel={TEXT.close} onClose={() => closeImport(session)}>
      <WithPresentCluster key={seq} repository={repository} />
    </Dialog>
  );
}

function Busy({ text, done }: { readonly text: string; readonly done?: number }): ReactNode {
  return (
    <p role="status" className={styles.busy}>
      {text}
      <progress aria-hidden value={done} />
    </p>
  );
}

type FormProps = Omit<Situation, 'wishes'>;

const planningOf = ({ files }: Repository): string => TEXT.planning(Object.keys(files).length);

function WithPresentCluster({ repository }: { readonly repository: Repository }): ReactNode {
  const session = useSession();
  const [found, setFound] = useState<FormProps>();
  useEffect(() => {
    void presentCluster(session, repository.name).then((present) => setFound({ repository, present }));
  }, [session, repository]);
  return found ? <ImportForm {...found} /> : <Busy text={planningOf(repository)} />;
}

type Stage =
  | { readonly is: 'choosing'; readonly failure?: string }
  | { readonly is: 'running' }
  | ({ readonly is: 'done' } & Imported);

const isUneventful = ({ refused, unready, assumed, wrongAnswers, differences = [] }: ImportResult): boolean =>
  [refused, unready, assumed, wrongAnswers, differences].every(({ length }) => length === 0);

function ImportForm({ repository, present }: FormProps): ReactNode {
  const session = useSession();
  const [choice, setChoice] = useState<ImportChoice>({});
  const [wishes, setWishes] = useState<Wishes>({});
  const [stage, setStage] = useState<Stage>({ is: 'choosing' });
  const situation: Situation = { repository, present, wishes };
  const emptied = expectedCluster(situation);
  const request = useMemo(() => ({ repository, choice, emptied }), [repository, choice, emptied]);
  const { plan, ...planned } = usePlan(request);
  const isCurrent = planned.request === request;
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    setStage({ is: 'running' });
    carryOut(session, situation, request, isCurrent ? plan : undefined).then(
      (imported) => (isUneventful(imported.result) ? closeImport(session) : setStage({ is: 'done', ...imported })),
      ({ message }: Error) => setStage({ is: 'choosing', failure: message }),
    );
  };
  if (stage.is === 'running') return <Busy text={plan?.copy ? COPY_TEXT.starting : TEXT.starting} />;
  if (stage.is === 'done') return <Done plan={stage.plan} result={stage.result} />;
  const failure = planned.failure ?? stage.failure;
  const problem = failure !== undefined && (
    <p role="alert" className={parts.error}>
      {TEXT.failed(failure)}
    </p>
  );
  if (plan === undefined) return problem || <Busy text={planningOf(repository)} />;
  const isPlain = plan.manifests.length > 0;
  const isPossible =
    plan.steps.length > 0 && (plan.copy ? present !== undefined : RELEASE_NAME.test(choice.release || 'default'));
  return (
    <form noValidate onSubmit={onSubmit} className={styles.form} aria-busy={!isCurrent}>
      {plan.sources.length > 0 && <Choices plan={plan} choice={choice} onChoice={setChoice} />}
      <EmptyChoice plan={plan} situation={situation} onWishes={setWishes} />
      <Plan plan={plan} choice={choice} onChoice={setChoice}>
        <SizeChoice plan={plan} situation={situation} onWishes={setWishes} />
      </Plan>
      <CopyProject />
      {problem}
      {plan.sources.length > 0 && (
        <div className={`${parts.buttons} ${parts.stays}`}>
          {!isOfDump(plan) && (
            <Button onClick={() => (isPlain ? openInEditor : copyToTerminal)(session, repository, plan)}>
              {isPlain ? TEXT.edit : TEXT.onlyCopy}
            </Button>
          )}
          <Button type="submit" look="primary" disabled={!isPossible}>
            {plan.copy ? COPY_TEXT.open : TEXT.import}
          </Button>
        </div>
      )}
    </form>
  );
}

function Done({ plan, result }: Imported): ReactNode {
  const session = useSession();
  return (
    <div className={styles.form}>
      <Outcome plan={plan} result={result} />
      <div className={`${parts.buttons} ${parts.stays}`}>
        <Button look="primary" onClick={() => closeImport(session)}>
          {plan.copy ? COPY_TEXT.show : TEXT.showApp}
        </Button>
      </div>
    </div>
  );
}
