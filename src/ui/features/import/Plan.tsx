import type { PropsWithChildren, ReactNode } from 'react';
import type { ImportPlan, ImportResult, Omission } from '../../../model/import/protocol.ts';
import { countOf } from '../../../model/objects/workload-count.ts';
import { COPY_TEXT, differenceOf } from '../../../own-app/wording/copy-text.ts';
import {
  assumedOf,
  assumptionOf,
  condensed,
  expectedOf,
  nameOf,
  reasonOf,
  restOf,
  someOf,
  TEXT,
  unreadyOf,
  whyNothing,
} from '../../../own-app/wording/text.ts';
import { Copyable } from '../../kit/Copyable.tsx';
import { Icon } from '../../kit/icons.tsx';
import type { ChoiceProps } from './Choices.tsx';
import { CopySummary, Sentences } from './CopySummary.tsx';
import styles from './Import.module.css';

/** These do not make the app any different from what its author means. */
const HARMLESS: readonly Omission['why'][] = ['other', 'test-hook', 'dump', 'secret-values', 'unknown-kinds'];

/** What the import would deploy, assume and leave out, and the commands that do the same. */
export function Plan({ plan, choice, onChoice, children }: PropsWithChildren<ChoiceProps>): ReactNode {
  const { objects, workloads, namespaces, needs, omissions, steps, rest, declaredBy } = plan;
  const declined = choice.declined === 'all' ? needs.map(({ kind }) => kind) : (choice.declined ?? []);
  const lacksSome = omissions.some(({ why }) => !HARMLESS.includes(why));
  const isPartial = workloads.length === 0 || lacksSome || rest !== undefined || plan.expected.length > 0;
  const tone = steps.length === 0 ? 'bad' : isPartial ? 'warn' : 'good';
  const isLackFirst = lacksSome || steps.length === 0;
  const { jobs, ...lasting } = countOf(workloads);
  const counts = { ...lasting, jobs: jobs + plan.hookJobs, objects: objects - workloads.length - plan.hookJobs };
  const leftOut = omissions.length > 0 && (
    <details className={styles.more} open={lacksSome || workloads.length === 0}>
      <summary>{TEXT.leftOut(omissions.length)}</summary>
      <Reasons rows={condensed(omissions).map(rowOf)} />
    </details>
  );
  if (plan.copy)
    return (
      <>
        <CopySummary copy={plan.copy} />
        {leftOut}
      </>
    );
  return (
    <>
      <p role="status" className={styles.verdict} data-tone={tone}>
        <Icon name={tone === 'good' ? 'check' : 'warning'} size={16} />
        {steps.length > 0
          ? TEXT.summary({ ...counts, count: namespaces.length, namespaces: someOf(namespaces) })
          : whyNothing(plan)}
      </p>
      {(declaredBy || rest) && (
        <p className={styles.aside}>
          {declaredBy && TEXT.declaredBy(declaredBy)} {rest && restOf(rest)}
        </p>
      )}
      {plan.answersFile && <p className={styles.aside}>{TEXT.answered(plan.answersFile)}</p>}
      {plan.expected.length > 0 && <p className={styles.aside}>{expectedOf(plan.expected)}</p>}
      {plan.operated.length > 0 && <p className={styles.aside}>{TEXT.operated(someOf(plan.operated))}</p>}
      {plan.swaps.map((swap) => (
        <p key={swap.path} className={styles.verdict} data-tone="warn">
          <Icon name="warning" size={16} />
          {TEXT.swapped({ ...swap })}
        </p>
      ))}
      {children}
      {isLackFirst && leftOut}
      {needs.length > 0 && (
        <fieldset className={styles.needs}>
          <legend>{TEXT.expects}</legend>
          {needs.map((need) => (
            <label key={need.kind}>
              <input
                type="checkbox"
                checked={!declined.includes(need.kind)}
                onChange={({ target: { checked } }) =>
                  onChoice({
                    ...choice,
                    sources: choice.sources ?? plan.chosen.sources,
                    declined: checked ? declined.filter((kind) => kind !== need.kind) : [...declined, need.kind],
                  })
                }
              />
              <strong>{TEXT.needs[need.kind]}</strong>
              <span>{assumptionOf(need)}</span>
            </label>
          ))}
        </fieldset>
      )}
      {!isLackFirst && leftOut}
      {steps.length > 0 && (
        <section className={styles.commands} aria-label={TEXT.commands}>
          <h3>{TEXT.commands}</h3>
          <Copyable
            text={steps
              .flatMap(({ commands }) => commands)
              .map((line) => line.replace(/'[^']*'| --set /g, (part) => (part === ' --set ' ? ' \\\n  --set ' : part)))
              .join('\n')}
            label={TEXT.copy}
          />
        </section>
      )}
    </>
  );
}

/** Why an import has not ended with a ready app, or what it had to assume for that. */
export function Outcome({ plan, result }: { readonly plan: ImportPlan; readonly result: ImportResult }): ReactNode {
  const { refused, unready, ready, assumed, wrongAnswers, differences = [] } = result;
  const isReady = refused.length + unready.length + differences.length === 0;
  const lists = [
    [TEXT.refused, refused.map(({ detail = '', ...place }) => [rowOf(place)[0], detail] as const)],
    [TEXT.notReady, unready.map((one) => [nameOf(one), unreadyOf(one)] as const)],
    [TEXT.healthy, assumed.map((one) => [nameOf(one), assumedOf(one)] as const)],
    [TEXT.wrongAnswers, wrongAnswers.map(rowOf)],
  ] as const;
  return (
    <>
      <p role="alert" className={styles.verdict} data-tone={isReady ? 'good' : 'bad'}>
        <Icon name={isReady ? 'check' : 'warning'} size={16} />
        {plan.copy
          ? COPY_TEXT.differs
          : TEXT.ready({ ready, all: countOf(plan.workloads).workloads, refused: refused.length })}
      </p>
      <Sentences title={COPY_TEXT.topics.differences} sentences={differences.map(differenceOf)} />
      {lists
        .filter(([, rows]) => rows.length > 0)
        .map(([title, rows]) => (
          <section key={title} className={styles.more}>
            <h3>{title}</h3>
            <Reasons rows={rows} />
          </section>
        ))}
    </>
  );
}

type Row = readonly [what: string, why: string];

const rowOf = (one: Omission): Row => [
  `${one.path === '.' ? TEXT.top : one.path}${one.line ? `:${one.line}` : ''}`,
  reasonOf(one),
];

/** Things that have the same reason share a row. */
function Reasons({ rows }: { readonly rows: readonly Row[] }): ReactNode {
  const byReason = new Map<string, Set<string>>();
  for (const [what, why] of rows) byReason.set(why, (byReason.get(why) ?? new Set()).add(what));
  return (
    <ul className={styles.reasons}>
      {[...byReason].map(([why, whats]) => (
        <li key={why}>
          <code>{[...whats].join(', ')}</code>
          <span>{why}</span>
        </li>
      ))}
    </ul>
  );
}
