import type { ReactNode } from 'react';
import { TEXT } from '../../../scene/kit/diagram-text.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { zoomOf } from '../zoom.ts';
import { Legend } from './Legend.tsx';

/** The legend and the zoom buttons. */
export function Controls(): ReactNode {
  const session = useSession();
  const zoom = zoomOf(session);
  return (
    <>
      <Legend />
      <Button look="plain" small icon="minus" label={TEXT.zoomOut} onClick={() => zoom.zoomOut?.()} />
      <Button look="plain" small icon="plus" label={TEXT.zoomIn} onClick={() => zoom.zoomIn?.()} />
      <Button look="plain" small icon="fit" label={TEXT.fit} onClick={() => session.camera.setState({}, true)} />
    </>
  );
}
