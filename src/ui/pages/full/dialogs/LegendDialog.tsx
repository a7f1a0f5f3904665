import type { ReactNode } from 'react';
import { TEXT as DIAGRAM } from '../../../../scene/kit/diagram-text.ts';
import { Dialog } from '../../../kit/Dialog.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { useSession } from '../../../session/context.ts';
import { LegendPanel } from '../../../stage/Diagram.tsx';
import { TEXT } from '../parts/text.ts';

export default function LegendDialog(): ReactNode {
  const { view } = useSession();
  return (
    <Dialog title={DIAGRAM.legend} closeLabel={TEXT.close} onClose={() => view.setState({ dialog: null })}>
      <Boundary>
        <LegendPanel />
      </Boundary>
    </Dialog>
  );
}
