import type { ReactNode } from 'react';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { zoomItems } from '../menu-items.ts';
import { Legend } from './Legend.tsx';

/** The legend and the zoom buttons. */
export function Controls(): ReactNode {
  return (
    <>
      <Legend />
      {zoomItems(useSession()).map(({ id, icon, label, run }) => (
        <Button key={id} look="plain" small icon={icon} label={label} onClick={run} />
      ))}
    </>
  );
}
