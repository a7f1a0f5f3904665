import { useState } from 'react';
import { usersChart } from '../../../scene/close-ups/users-chart.ts';
import { markShapes } from '../../../scene/kit/drawing/shapes.ts';
import type { Answers } from '../../../scene/kit/questions.ts';
import { Shapes } from '../../kit/Shapes.tsx';
import { useSession } from '../../session/context.ts';
import { useNow } from '../../session/selectors.ts';
import { useAnswers } from '../../stage/Diagram.tsx';
import styles from './requests.module.css';

export function UsersChart({ name }: { readonly name: string }) {
  const { mirror } = useSession();
  const now = useNow(500);
  const [answers, setAnswers] = useState<Answers>();
  const { width, height, boxes, queries = [] } = usersChart(mirror, answers, name);
  useAnswers(queries, now, setAnswers);
  return (
    <svg className={styles.chart} viewBox={`0 0 ${width} ${height}`} role="img" aria-label={boxes[0]?.label}>
      <Shapes shapes={boxes.flatMap(({ marks }) => marks.flatMap(markShapes))} />
    </svg>
  );
}
