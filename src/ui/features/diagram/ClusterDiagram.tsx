import { lazy, type ReactNode } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { Band, Diagram, type DiagramProps } from '../../stage/Diagram.tsx';
import { CaptionStrip } from '../caption/CaptionStrip.tsx';
import { perform } from './perform.ts';

const Followed = lazy(() => import('../requests/Followed.tsx').then(({ Followed }) => ({ default: Followed })));

const renderFollowed: DiagramProps['renderFollowed'] = (request) => (
  <Boundary isFloating>
    <Followed key={request.id} request={request} />
  </Boundary>
);

/** The session's cluster on the stage, connected to the features that the stage itself may not import. */
export function ClusterDiagram(
  props: Pick<DiagramProps, 'isEmbedded' | 'hasWords' | 'hasBreadcrumb' | 'renderOver' | 'bar' | 'AtRest'>,
): ReactNode {
  const session = useSession();
  return (
    <Diagram
      {...props}
      perform={(action) => perform(session, action)}
      renderFollowed={renderFollowed}
      caption={<CaptionStrip />}
    />
  );
}

/** The story's sentence by itself, for a page that has several diagrams. */
export function StoryBand(): ReactNode {
  return (
    <Band>
      <CaptionStrip />
    </Band>
  );
}
