import type { Goal as Wanted } from '../../../../lessons/format/lesson.ts';
import { Button } from '../../../kit/Button.tsx';
import { Icon } from '../../../kit/icons.tsx';
import { Goal, Hints } from '../../../lessons/player/Goal.tsx';
import { Said } from '../../../lessons/player/Said.tsx';
import { isAtEnd } from '../../../lessons/player/store.ts';
import { TEXT } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { Example } from '../../../lessons/tasks/Example.tsx';
import { Aims } from '../stars/Score.tsx';
import { Actions } from './Actions.tsx';
import type { CardProps } from './Card.tsx';
import styles from './card.module.css';
import { Conclusion, Continue } from './OffScript.tsx';

/** A challenge keeps its cause to itself until the goal is met. */
export function GoalCard({
  stop,
  goal,
  tools,
  homework,
  afterGoal,
  onAfresh,
  onFinish = () => {},
}: CardProps & { goal: Wanted }) {
  const moves = useLesson((state) => (state.phase === 'reached' ? (state.moves ?? 0) : undefined));
  const isCopied = useLesson(({ sawSolution }) => sawSolution === true);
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
      {!isMet && !homework && !tools.isDocked && <FirstLooks onRun={tools.run} />}
      {!isMet && !homework && <Hints goal={goal} onMark={tools.setMark} />}
      {isMet && (
        <div className={styles.success} data-tone="good">
          <Icon name="check" />
          <div>
            {!homework && <h2>{isCopied ? TEXT.goal.copied(moves) : TEXT.goal.met(moves)}</h2>}
            <Conclusion onAfresh={onAfresh}>
              <Said text={stop.say ?? homework?.ending} />
            </Conclusion>
          </div>
        </div>
      )}
      {!homework && isMet && <Aims stop={stop} />}
      <Actions homework={homework}>
        {isMet && isCopied && onAfresh && <Button onClick={onAfresh}>{TEXT.goal.alone}</Button>}
        {isMet && (goal.cause ?? goal.wrongFixes) && (
          <Button data-focus="" onClick={() => tools.setTab(showsCause ? 'terminal' : 'cause')}>
            {showsCause ? TEXT.cause.hide : TEXT.cause.show}
          </Button>
        )}
        {isMet && (isLast ? afterGoal : <Continue onFinish={onFinish} />)}
      </Actions>
    </>
  );
}

const FIRST_LOOKS = ['kubectl get pods', 'kubectl get all', 'kubectl events'];

/** Where any search for a fault begins. */
function FirstLooks({ onRun }: { onRun(line: string): void }) {
  return (
    <div className={styles.looks}>
      <p>{TEXT.goal.lookAround}</p>
      {FIRST_LOOKS.map((line) => (
        <Button key={line} small onClick={() => onRun(line)}>
          <code>{line}</code>
        </Button>
      ))}
    </div>
  );
}
