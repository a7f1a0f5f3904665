import { useId, useState } from 'react';
import { componentOf } from '../../../../model/machines/address.ts';
import type { CompareWith } from '../../../../model/protocol/comparison.ts';
import { durationText } from '../../../../words/duration.ts';
import { Button } from '../../../kit/Button.tsx';
import { Dialog } from '../../../kit/Dialog.tsx';
import parts from '../../../kit/Form.module.css';
import { minuteText } from '../../../kit/time.ts';
import { beginComparison } from '../../../session/comparison.ts';
import { useSession } from '../../../session/context.ts';
import { useAddresses, usePast, usePlayback } from '../../../session/selectors.ts';
import type { Session } from '../../../session/session.ts';
import styles from './dialogs.module.css';
import { TEXT } from './history-text.ts';

const close = (session: Session): void => session.view.setState({ dialog: null });

/** Branches of the run, what its past costs, and another cluster to put beside it. */
export default function HistoryDialog() {
  const session = useSession();
  return (
    <Dialog title={TEXT.history} closeLabel={TEXT.close} onClose={() => close(session)}>
      <Branches />
      <Kept />
      <CompareWithOther />
    </Dialog>
  );
}

function Branches() {
  const session = useSession();
  const known = usePast((state) => state.view);
  const newest = usePlayback((state) => state.newest);
  return (
    <section className={parts.section}>
      <h3 className={parts.heading}>{TEXT.branches}</h3>
      <p className={parts.note}>{TEXT.branchesNote}</p>
      <ul className={parts.list}>
        {known?.branches.map(({ id, name, parent, forkedAt, end, acts }) => {
          const isCurrent = id === known.current;
          const from = known.branches.find((branch) => branch.id === parent)?.name;
          return (
            <li key={id} className={parts.row}>
              <input
                className={styles.branchName}
                aria-label={TEXT.branchName(name)}
                defaultValue={name}
                maxLength={60}
                onBlur={({ currentTarget: { value } }) => value !== name && session.source.renameBranch(id, value)}
                onKeyDown={(event) => event.key === 'Enter' && event.currentTarget.blur()}
              />
              <span className={styles.grow}>
                {TEXT.branchFacts(
                  parent === undefined ? undefined : `${from ?? TEXT.deletedBranch} ${minuteText(forkedAt)}`,
                  minuteText(isCurrent ? newest : end),
                  acts,
                )}
              </span>
              {isCurrent ? (
                <b>{TEXT.shownBranch}</b>
              ) : (
                <>
                  <Button small onClick={() => session.source.seek(Number.MAX_VALUE, id)}>
                    {TEXT.switchTo}
                  </Button>
                  <Button
                    small
                    look="plain"
                    icon="cross"
                    label={TEXT.deleteBranch(name)}
                    onClick={() => session.source.deleteBranch(id)}
                  />
                </>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}

function Kept() {
  const known = usePast((state) => state.view);
  const newest = usePlayback((state) => state.newest);
  if (known === undefined) return null;
  const megabytes = (bytes: number): string => (bytes / 2 ** 20).toFixed(bytes < 2 ** 20 ? 1 : 0);
  return (
    <p className={`${parts.note} ${parts.section}`}>
      {known.keptFrom <= 0 ? TEXT.allKept : TEXT.keptFor(durationText(newest - known.keptFrom))}{' '}
      {TEXT.keptMemory(megabytes(known.bytes), megabytes(known.limit))}
    </p>
  );
}

/** What the shown cluster can be put beside: other branches, and itself with one difference. */
function CompareWithOther() {
  const session = useSession();
  const known = usePast((state) => state.view);
  const [chosen, setChosen] = useState('');
  const id = useId();
  const members = useAddresses().filter((address) => componentOf(address) === 'etcd').length;
  const others = (known?.branches ?? []).filter((branch) => branch.id !== known?.current);
  const choices: { readonly title: string; readonly what: CompareWith }[] = [
    ...others.map(({ id: branch, name }) => ({
      title: TEXT.branchNamed(name),
      what: { with: 'branch', branch } as const,
    })),
    ...[1, 3, 5]
      .filter((value) => value !== members)
      .map((value) => ({ title: TEXT.withMembers(value), what: { with: 'etcdMembers', value } as const })),
    ...[0, 1].map((value) => ({ title: TEXT.withSurge(value), what: { with: 'maxSurge', value } as const })),
    ...[1, 3].map((value) => ({ title: TEXT.withReplicas(value), what: { with: 'replicas', value } as const })),
    ...[1, 0].map((value) => ({ title: TEXT.withProbe(value), what: { with: 'readinessProbe', value } as const })),
    ...[5, 0].map((value) => ({ title: TEXT.withPreStop(value), what: { with: 'preStop', value } as const })),
    { title: TEXT.withSeed, what: { with: 'seed', value: 1 + Math.floor(Math.random() * 1e6) } },
  ];
  const choice = choices.find(({ title }) => title === chosen) ?? choices[0];
  const begin = (): void => {
    if (choice === undefined) return;
    beginComparison(session, choice.what, choice.title);
    session.past.setState({ begun: undefined });
    session.source.compare(choice.what);
    // Two diagrams need the room of the guide.
    session.view.setState({ dialog: null, sheet: null });
  };
  return (
    <section className={parts.section}>
      <h3 className={parts.heading}>
        <label htmlFor={id}>{TEXT.compare}</label>
      </h3>
      <p className={parts.note}>{TEXT.compareNote}</p>
      <div className={parts.row}>
        <select
          id={id}
          className={`${styles.branchName} ${styles.choice}`}
          value={choice?.title}
          onChange={(event) => setChosen(event.currentTarget.value)}
        >
          {choices.map(({ title }) => (
            <option key={title}>{title}</option>
          ))}
        </select>
        <Button onClick={begin}>{TEXT.compareNow}</Button>
      </div>
    </section>
  );
}
