import { lazy } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import type { DiagramProps } from '../../stage/Diagram.tsx';

const Followed = lazy(() => import('../requests/Followed.tsx'));

export const renderFollowed: DiagramProps['renderFollowed'] = (request) => (
  <Boundary isFloating>
    <Followed key={request.id} request={request} />
  </Boundary>
);
