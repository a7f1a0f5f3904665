import { useReactFlow } from '@xyflow/react';
import type { ReactNode } from 'react';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { TEXT } from '../text.ts';
import { Legend } from './Legend.tsx';

/** The legend and the zoom buttons. */
export function Controls(): ReactNode {
  const flow = useReactFlow();
  const { camera } = useSession();
  return (
    <>
      <Legend />
      <Button look="plain" small icon="minus" label={TEXT.zoomOut} onClick={() => void flow.zoomOut()} />
      <Button look="plain" small icon="plus" label={TEXT.zoomIn} onClick={() => void flow.zoomIn()} />
      <Button look="plain" small icon="fit" label={TEXT.fit} onClick={() => camera.setState({}, true)} />
    </>
  );
}
