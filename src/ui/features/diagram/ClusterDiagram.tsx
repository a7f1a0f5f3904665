import type { ReactNode } from 'react';
import { useSession } from '../../session/context.ts';
import { Diagram, type DiagramProps } from '../../stage/Diagram.tsx';
import { perform } from './perform.ts';
import { renderFollowed } from './render-followed.tsx';

/** The session's cluster on the stage, connected to the features that the stage itself may not import. */
export function ClusterDiagram(
  props: Pick<DiagramProps, 'isEmbedded' | 'hasWords' | 'hasBreadcrumb' | 'renderOver' | 'beside' | 'words'>,
): ReactNode {
  const session = useSession();
  return <Diagram {...props} perform={(action) => perform(session, action)} renderFollowed={renderFollowed} />;
}
