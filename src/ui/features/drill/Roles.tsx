import type { FormEvent, ReactNode } from 'react';
import type { Sentences } from '../../../export/drill/sentences.ts';
import { annotateCommand } from '../../../model/annotating.ts';
import { DECLARED_ROLES, ROLE } from '../../../model/app-roles.ts';
import type { Survey } from '../../../model/drill-survey.ts';
import { presumedRoleOf } from '../../../model/second-replica.ts';
import { Button } from '../../kit/Button.tsx';
import parts from '../../kit/Form.module.css';
import { CopyButton } from './CopyButton.tsx';
import styles from './Drill.module.css';
import { Prose } from './Prose.tsx';
import type { Order } from './store.ts';
import { PAGE } from './text.ts';

interface RolesProps {
  readonly survey: Survey;
  readonly say: Sentences;
  readonly order: Order;
  onRun(order: Order): void;
}

const idOf = (workload: string): string => `drill-role-${workload}`;

export const focusRoleOf = (workload: string): void => document.getElementById(idOf(workload))?.focus();

/** What the drill takes each workload for, as a form that corrects it. */
export function Roles({ survey, say, order, onRun }: RolesProps): ReactNode {
  const { workloads, standings } = survey;
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const changed = [...new FormData(event.currentTarget)].flatMap(([key, role]) =>
      role === (standings[key]?.declaredRole ?? '') ? [] : [[key, role || null]],
    );
    onRun({ ...order, roles: { ...order.roles, ...Object.fromEntries(changed) } });
  };
  return (
    <section>
      <h3>{PAGE.roles.title}</h3>
      <p className={styles.lead}>{PAGE.roles.about}</p>
      <form className={styles.form} aria-label={PAGE.roles.title} onSubmit={submit}>
        <div className={styles.roles}>
          {workloads.map((key) => (
            <label key={key}>
              <Prose>{say.name(key)}</Prose>
              <select id={idOf(key)} name={key} defaultValue={standings[key]?.declaredRole} className={parts.input}>
                <option value="">
                  {standings[key]?.declaredRole
                    ? PAGE.roles.guessAgain
                    : PAGE.roles.guessed(PAGE.roles.names[presumedRoleOf(survey, key)])}
                </option>
                {DECLARED_ROLES.map((role) => (
                  <option key={role} value={role}>
                    {PAGE.roles.names[role]}
                  </option>
                ))}
              </select>
            </label>
          ))}
        </div>
        <Button type="submit" look="primary">
          {PAGE.roles.run}
        </Button>
      </form>
    </section>
  );
}

/** The annotations that keep the reader's corrections, which so far only the drill's copy of the cluster has. */
export function RolesToKeep({ say, order }: Pick<RolesProps, 'say' | 'order'>): ReactNode {
  const roles = Object.entries(order.roles ?? {});
  if (roles.length === 0) return null;
  const commands = roles.map(([key, role]) => annotateCommand(key, { [ROLE]: role }));
  return (
    <div className={styles.notice}>
      <Prose>{PAGE.roles.keep}</Prose>
      <ul>
        {roles.map(([key, role]) => (
          <li key={key}>
            <Prose>{role ? PAGE.roles.set({ name: say.name(key), role }) : PAGE.roles.unset(say.name(key))}</Prose>
          </li>
        ))}
      </ul>
      <CopyButton label={PAGE.roles.copy} text={commands.join('\n')} file="roles.sh" />
    </div>
  );
}
