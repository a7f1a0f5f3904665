import type { ReactNode } from 'react';
import { fragmentOf, takeMoment } from '../../../features/runs/moment.ts';
import { Button } from '../../../kit/Button.tsx';
import { TEXT } from '../../../lessons/tasks/text.ts';
import { useSession } from '../../../session/context.ts';

/** The cluster goes along, with its files and its terminal. The lesson stays here, for the Back button. */
export function FreePlay(): ReactNode {
  const session = useSession();
  const open = async (): Promise<void> => {
    const moment = await takeMoment(session);
    location.assign(`../index.html${await fragmentOf({ ...moment, sight: { view: 'map' } })}`);
  };
  return <Button onClick={() => void open()}>{TEXT.freePlay}</Button>;
}
