import type { Goal as Wanted } from '../../../../model/lessons/lesson.ts';
import { Goal, Hints } from '../../../features/lesson/Goal.tsx';
import { Onward } from '../../../features/lesson/Onward.tsx';
import { Said } from '../../../features/lesson/Said.tsx';
import { isAtEnd } from '../../../features/lesson/store.ts';
import { TEXT } from '../../../features/lesson/text.ts';
import { useLesson } from '../../../features/lesson/use-lesson.ts';
import { Example } from '../../../features/tasks/Example.tsx';
import { Button } from '../../../kit/Button.tsx';
import { Icon } from '../../../kit/icons.tsx';
import { Actions } from './Actions.tsx';
import type { CardProps } from './Card.tsx';
import styles from './card.module.css';

/** A challenge keeps its cause to itself until the goal is met. */
export function GoalCard({
  stop,
  goal,
  tools,
  homework,
  afterGoal,
  onFinish = () => {},
}: CardProps & { goal: Wanted }) {
  const moves = useLesson((state) => (state.phase === 'reached' ? (state.moves ?? 0) : undefined));
  const isLast = useLesson(isAtEnd);
  const isMet = moves !== undefined;
  const showsCause = tools.tab === 'cause';
  return (
    <>
      {/* It keeps the cluster running, also once it is met. */}
      <div hidden={isMet}>
        <Goal goal={goal} />
      </div>
      {!isMet && <Example text={stop.example} onRun={tools.run} />}
      {!isMet && !homework && <Hints goal={goal} onMark={tools.setMark} />}
      {isMet && (
        <div className={styles.success} data-tone="good">
          <Icon name="check" />
          <div>
            {!homework && <h2>{TEXT.goal.met(moves)}</h2>}
            <Said text={stop.say ?? homework?.ending} />
          </div>
        </div>
      )}
      <Actions homework={homework}>
        {isMet && (goal.cause ?? goal.wrongFixes) && (
          <Button data-focus="" onClick={() => tools.setTab(showsCause ? 'terminal' : 'cause')}>
            {showsCause ? TEXT.cause.hide : TEXT.cause.show}
          </Button>
        )}
        {isMet && (isLast ? afterGoal : <Onward onFinish={onFinish} />)}
      </Actions>
    </>
  );
}
