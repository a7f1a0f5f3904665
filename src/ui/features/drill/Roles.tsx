import type { FormEvent, ReactNode } from 'react';
import { DECLARED_ROLES, ROLE } from '../../../model/apps/app-roles.ts';
import type { Survey } from '../../../model/drill/survey.ts';
import { annotateCommand } from '../../../model/protocol/annotating.ts';
import type { Namer } from '../../../own-app/report/names.ts';
import { Button } from '../../kit/Button.tsx';
import parts from '../../kit/Form.module.css';
import { optionsOf } from '../../kit/options.tsx';
import { CopyButton } from './CopyButton.tsx';
import styles from './Drill.module.css';
import { Fold } from './Fold.tsx';
import { Prose } from './Prose.tsx';
import { roleIdOf } from './reveal.ts';
import type { Order } from './store.ts';
import { PAGE } from './text.ts';

interface RolesProps {
  readonly survey: Survey;
  readonly say: Namer;
  readonly order: Order;
  onRun(order: Order): void;
}

/** The form in which the reader says what each workload is. */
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
    <Fold title={PAGE.roles.title}>
      <p className={styles.lead}>{PAGE.roles.about}</p>
      <form className={styles.form} aria-label={PAGE.roles.title} onSubmit={submit}>
        <div className={styles.roles}>
          {workloads.map((key) => (
            <label key={key}>
              <Prose>{say.name(key)}</Prose>
              <select id={roleIdOf(key)} name={key} defaultValue={standings[key]?.declaredRole} className={parts.input}>
                <option value="">{PAGE.roles.undeclared}</option>
                {optionsOf(DECLARED_ROLES, (role) => PAGE.roles.names[role])}
              </select>
            </label>
          ))}
        </div>
        <Button type="submit" look="primary">
          {PAGE.roles.run}
        </Button>
      </form>
    </Fold>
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
