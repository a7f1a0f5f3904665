import { useEffect, useRef, useState } from 'react';
import type { Lesson, Stop } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/Button.tsx';
import { MenuButton } from '../../kit/Menu.tsx';
import { FORMS, type FormKind } from './forms.ts';
import styles from './lesson-editor.module.css';
import { StopForm } from './StopForm.tsx';
import type { WrittenStop } from './stops-in-text.ts';
import { hasOnlySample, STOPS, textOfStop } from './templates.ts';
import { TEXT } from './text.ts';

interface StopListProps {
  readonly stops: readonly WrittenStop[];
  readonly lesson: Lesson | undefined;
  readonly chosen: number;
  /** The places of the stops that have a mistake. */
  readonly flawed: readonly number[];
  onChoose(place: number): void;
  /** The stops as they should be: the places of old ones, and the text of new ones. */
  onArrange(wanted: readonly (number | string)[], chosen: number): void;
}

export function StopList({ stops, lesson, chosen, flawed, onChoose, onArrange }: StopListProps) {
  const [dragged, setDragged] = useState<number>();
  const [asked, setAsked] = useState<FormKind>();
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => void list.current?.children[chosen]?.scrollIntoView({ block: 'nearest' }), [chosen]);
  const places: (number | string)[] = [...stops.keys()];
  const move = (from: number, to: number): void => onArrange(places.toSpliced(from, 1).toSpliced(to, 0, from), to);
  const next = chosen < 0 ? stops.length : chosen + 1;
  const add = (stop: number | string): void => onArrange(places.toSpliced(next, 0, stop), next);
  const addFilledIn = (stop: Stop): void =>
    lesson && hasOnlySample(lesson) ? onArrange([textOfStop(stop)], 0) : add(textOfStop(stop, lesson));
  const minutes = lesson?.stops.reduce((sum, stop) => sum + (stop.minutes ?? 0), 0) ?? 0;
  return (
    <nav className={styles.stops} aria-label={TEXT.stops}>
      <div className={styles.row}>
        <MenuButton
          label={TEXT.add}
          className={styles.add}
          items={() => [
            ...(Object.keys(STOPS) as (keyof typeof STOPS)[]).map((id) => ({
              id,
              label: TEXT.kinds[id],
              run: () => add(textOfStop(STOPS[id], lesson)),
            })),
            ...(Object.keys(FORMS) as FormKind[]).map((id) => ({
              id,
              label: `${TEXT.kinds[id]}…`,
              run: () => setAsked(id),
            })),
            { id: 'copy', label: TEXT.duplicate, disabled: chosen < 0, run: () => add(chosen) },
          ]}
        >
          + {TEXT.add}
        </MenuButton>
        <Button small icon="chevronUp" label={TEXT.up} disabled={chosen < 1} onClick={() => move(chosen, chosen - 1)} />
        <Button
          small
          icon="chevronDown"
          label={TEXT.down}
          disabled={chosen < 0 || chosen + 1 === stops.length}
          onClick={() => move(chosen, chosen + 1)}
        />
        <Button
          small
          disabled={chosen < 0 || stops.length < 2}
          onClick={() => onArrange(places.toSpliced(chosen, 1), Math.min(chosen, stops.length - 2))}
        >
          {TEXT.remove}
        </Button>
      </div>
      <ol ref={list}>
        {stops.map(({ name, from }, i) => (
          <li
            key={from}
            draggable
            onDragStart={() => setDragged(i)}
            onDragEnd={() => setDragged(undefined)}
            onDragOver={(event) => dragged !== undefined && event.preventDefault()}
            onDrop={() => dragged !== undefined && move(dragged, i)}
          >
            <button
              type="button"
              aria-current={i === chosen}
              data-flawed={flawed.includes(i)}
              onClick={() => onChoose(i)}
            >
              <small>{i + 1}</small>
              <span>
                {flawed.includes(i) && '⚠ '}
                {name}
              </span>
              <small>{lesson?.stops[i]?.minutes !== undefined && `${lesson.stops[i].minutes}′`}</small>
            </button>
          </li>
        ))}
      </ol>
      <p>{TEXT.total(stops.length, minutes)}</p>
      {asked && (
        <StopForm
          kind={asked}
          onDone={(values) => addFilledIn(FORMS[asked].stopOf(values))}
          onClose={() => setAsked(undefined)}
        />
      )}
    </nav>
  );
}
