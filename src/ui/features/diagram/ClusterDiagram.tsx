import { lazy, useMemo } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { Diagram, type DiagramProps } from '../../stage/Diagram.tsx';
import { runAction } from '../actions/actions.ts';

const Followed = lazy(() => import('../requests/Followed.tsx').then(({ Followed }) => ({ default: Followed })));

const renderFollowed: DiagramProps['renderFollowed'] = (request, top) => (
  <Boundary isFloating>
    <Followed key={request.id} request={request} top={top} />
  </Boundary>
);

/** The session's cluster on the stage, connected to the features that the stage itself may not import. */
export function ClusterDiagram(props: Omit<DiagramProps, 'actions' | 'renderFollowed'>) {
  const session = useSession();
  const actions = useMemo(
    (): DiagramProps['actions'] => ({
      setPower: (name, isOn) => runAction(session, isOn ? 'power-on' : 'power-off', { type: 'machine', name }),
      requestLoadBalancer: (services) =>
        void import('../cloud/public-address.ts').then(({ askForAddress }) => askForAddress(session, services)),
    }),
    [session],
  );
  return <Diagram {...props} actions={actions} renderFollowed={renderFollowed} />;
}
