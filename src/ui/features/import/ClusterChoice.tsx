import type { ReactNode } from 'react';
import type { ImportPlan } from '../../../model/import/protocol.ts';
import { COPY_TEXT } from '../../../own-app/wording/copy-text.ts';
import { shortageOf, TEXT } from '../../../own-app/wording/text.ts';
import { Icon } from '../../kit/icons.tsx';
import { destinationOf, type Situation, type Wishes } from './destination.ts';
import styles from './Import.module.css';

interface ClusterChoiceProps {
  readonly plan: ImportPlan;
  readonly situation: Situation;
  onWishes(wishes: Wishes): void;
}

/** Whether the import starts with an empty cluster. A copy always does. */
export function EmptyChoice({ plan, situation, onWishes }: ClusterChoiceProps): ReactNode {
  const holds = situation.present?.holds;
  if (plan.copy && holds !== 'nothing' && holds !== 'demo')
    return <Warning text={holds ? TEXT.replacesWork : COPY_TEXT.notHere} />;
  if (plan.copy || plan.steps.length === 0 || holds === undefined || holds === 'nothing') return null;
  return (
    <div className={styles.needs}>
      <label>
        <input
          type="checkbox"
          checked={destinationOf(situation, plan).options !== undefined}
          onChange={({ target: { checked } }) => onWishes({ empty: checked })}
        />
        <strong>{TEXT.empty}</strong>
        <span>{{ demo: TEXT.replacesDemo, import: TEXT.replacesImport, work: TEXT.replacesWork }[holds]}</span>
      </label>
    </div>
  );
}

/** Whether an app that does not fit gets larger nodes. */
export function SizeChoice({ plan, situation, onWishes }: ClusterChoiceProps): ReactNode {
  const { shortage } = plan;
  const { present, wishes } = situation;
  if (shortage === undefined) return null;
  return (
    <div className={styles.needs}>
      <Warning text={shortageOf(shortage)} />
      {present && (
        <label>
          <input
            type="checkbox"
            checked={destinationOf(situation, plan).isLarger}
            onChange={({ target: { checked } }) => onWishes({ ...wishes, larger: checked })}
          />
          <strong>
            {shortage.apart ? TEXT.moreNodes({ ...shortage.enough, ...shortage.apart }) : TEXT.larger(shortage.enough)}
          </strong>
          <span>
            {TEXT.newCluster} {present.holds === 'work' && TEXT.replacesWork}
          </span>
        </label>
      )}
    </div>
  );
}

function Warning({ text }: { readonly text: string }): ReactNode {
  return (
    <p className={styles.verdict} data-tone="warn">
      <Icon name="warning" size={16} />
      {text}
    </p>
  );
}
