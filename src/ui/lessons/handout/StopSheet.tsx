import { createElement, memo, type ReactNode } from 'react';
import type { Control } from '../../../lessons/format/lesson.ts';
import { hasPicture } from '../../../lessons/format/stop-kinds.ts';
import type { PrintedLine } from '../../../model/steps/printed-lines.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { sceneShapes } from '../../../scene/kit/drawing/scene-shapes.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { subtitled } from '../../../words/output.ts';
import { BulletList, Prose } from '../../kit/Prose.tsx';
import { Shapes } from '../../kit/Shapes.tsx';
import styles from './handout.module.css';
import type { HandoutPage } from './sheets.ts';
import { TEXT } from './text.ts';

export const hasAnswer = ({ stop }: HandoutPage): boolean => (stop.question ?? stop.goal ?? stop.tasks) !== undefined;

interface HandoutPageProps {
  readonly number: number;
  readonly sheet: HandoutPage;
}

/** One stop with its picture. Without its answer, the picture and the text are those from before it happens. */
export function StopSheet({
  number,
  sheet,
  showsAnswer,
  hasNotes,
}: HandoutPageProps & { readonly showsAnswer: boolean; readonly hasNotes: boolean }): ReactNode {
  const { name, intro, bullets, question, goal, tasks, control, notes, minutes } = sheet.stop;
  const isRevealed = showsAnswer || !hasAnswer(sheet);
  const scene = !hasPicture(sheet.stop) ? undefined : isRevealed ? sheet.reached : sheet.before;
  return (
    <section className={styles.stop}>
      <div>
        {' '}
        <h2>
          <span>{number}</span> {name} {hasNotes && minutes !== undefined && <small>{TEXT.minutes(minutes)}</small>}
        </h2>
        <Paragraph text={intro} />
        <BulletList lines={bullets} />
        <Paragraph text={goal && `${TEXT.goal}: ${goal.text}`} isBold />
        <Paragraph text={question?.ask} isBold />
        <ul className={styles.boxes}>
          {[...(question?.answers ?? []), ...(tasks ?? [])].map((one) => {
            const isRight = isRevealed && 'right' in one && one.right === true;
            return (
              <li key={one.text} data-right={isRight}>
                <Prose text={one.text} />
                {isRight && <span className="visually-hidden">{TEXT.right}</span>}
              </li>
            );
          })}
        </ul>
      </div>
      {!hasPicture(sheet.stop) && sheet.stop.example && <pre>{subtitled(sheet.stop.example.trimEnd())}</pre>}
      {Object.entries(sheet.files ?? {}).map(([file, text]) => (
        <pre key={file}>{`# ${file}\n${subtitled(text.trimEnd())}`}</pre>
      ))}
      <div>
        {scene && <SceneImage scene={scene} label={TEXT.picture(name)} />}
        {scene && (
          <p className={styles.note}>
            {TEXT.below(number, name)}{' '}
            {isRevealed &&
              control &&
              sheet.value !== undefined &&
              TEXT.shownAt(control.label, valueText(control, sheet.value))}
          </p>
        )}
      </div>{' '}
      {isRevealed && <Outcome sheet={sheet} />}
      {hasNotes && notes && (
        <p className={styles.speaker}>
          <Prose text={notes} />
        </p>
      )}
    </section>
  );
}

/** An entry of the last page. */
export function Answer({ number, sheet }: HandoutPageProps): ReactNode {
  return (
    <div className={styles.stop}>
      <h3>
        {number}. {sheet.stop.name}
      </h3>
      <Paragraph text={sheet.stop.question?.answers.find(({ right }) => right)?.text} isBold />
      <Outcome sheet={sheet} />
    </div>
  );
}

const MOST_LINES = 12;

function Outcome({ sheet: { stop, printed = [] } }: Pick<HandoutPageProps, 'sheet'>): ReactNode {
  const solution = [...(stop.tasks ?? []), stop.goal].flatMap((one) => one?.solution ?? []).flatMap(linesOf);
  const shown = printed.length > MOST_LINES + 1 ? printed.slice(0, MOST_LINES) : printed;
  const lines = [...solution, ...shown].map(({ text, isCommand }) => (isCommand ? `$ ${text}` : text));
  if (shown !== printed) lines.push(`… ${TEXT.moreLines(printed.length - MOST_LINES)}`);
  return (
    <>
      {solution.length > 0 && <p className={styles.note}>{TEXT.solution}</p>}
      {lines.length > 0 && <pre>{subtitled(lines.join('\n'))}</pre>}
      <Paragraph text={stop.say} />
    </>
  );
}

/** What a student would type or write for a step of a solution. */
function linesOf(step: Step): PrintedLine[] {
  if (typeof step === 'string') return [{ text: step.trim(), isCommand: true }];
  if ('write' in step)
    return Object.entries(step.write).map(([name, text]) => ({ text: `# ${name}\n${text.trimEnd()}` }));
  if (!('apply' in step)) return [];
  return [
    step.apply.includes('\n')
      ? { text: step.apply.trimEnd() }
      : { text: sh`kubectl apply -f ${step.apply}`, isCommand: true },
  ];
}

const valueText = ({ choices, slider }: Control, value: number): string =>
  choices?.[value]?.label ?? `${value} ${slider?.unit ?? ''}`.trim();

function Paragraph({ text, isBold }: { readonly text?: string; readonly isBold?: boolean }): ReactNode {
  return (
    text && (
      <p data-bold={isBold}>
        <Prose text={text} />
      </p>
    )
  );
}

/** It is part of the page, so its text is text in a PDF too. */
export const SceneImage = memo(({ scene, label }: { readonly scene: Scene; readonly label: string }): ReactNode => {
  const groups = sceneShapes(scene).map(({ x, y, shapes }) =>
    createElement('g', { transform: `translate(${x} ${y})` }, <Shapes shapes={shapes} />),
  );
  const viewBox = `0 0 ${scene.width} ${scene.height}`;
  return createElement('svg', { className: styles.picture, role: 'img', 'aria-label': label, viewBox }, ...groups);
});
