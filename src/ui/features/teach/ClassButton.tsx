import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { view } from '../../session/view.ts';
import { room } from './room.ts';
import { ROOM } from './text.ts';

/** How many follow this page, or that they cannot; nothing without a class. */
export function ClassButton() {
  const { name, state, students } = useStore(room);
  if (name === undefined) return null;
  return (
    <Button
      look="word"
      icon={state === 'live' ? 'present' : 'warning'}
      onClick={() => view.setState({ dialog: 'class' })}
    >
      {state === 'live' ? ROOM.students(students) : ROOM.trouble}
    </Button>
  );
}
