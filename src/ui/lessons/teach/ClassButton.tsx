import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { TEXT } from './button-text.ts';
import { roomStore } from './room.ts';

/** How many follow this page, or that they cannot; nothing without a class. */
export function ClassButton() {
  const session = useSession();
  const { name, state, students } = useStore(roomStore(session));
  if (name === undefined) return null;
  return (
    <Button
      look="word"
      icon={state === 'live' ? 'present' : 'warning'}
      onClick={() => session.view.setState({ dialog: 'class' })}
    >
      {state === 'live' ? TEXT.students(students) : TEXT.trouble}
    </Button>
  );
}
