import { lazy, useEffect } from 'react';
import { isIdea } from '../../../model/view-addresses.ts';
import { ClusterDiagram } from '../../features/diagram/ClusterDiagram.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { BulletList } from '../../kit/Prose.tsx';
import { Spotlight } from '../../lessons/teach/Spotlight.tsx';
import type { TeachersScreen } from '../../lessons/teach/scene.ts';
import { STUDENT } from '../../lessons/teach/text.ts';
import { useSession } from '../../session/context.ts';
import { usePlayback } from '../../session/selectors.ts';
import styles from './pages.module.css';
import { Typed } from './Typed.tsx';

const AtRest = lazy(() => import('../../features/health/AtRest.tsx'));
const Experiment = lazy(() =>
  import('../../lessons/teach/Experiment.tsx').then(({ Experiment }) => ({ default: Experiment })),
);

/** The teacher's stage, drawn for this screen by an engine of its own. */
export function FollowedStage({ scene }: { readonly scene: TeachersScreen }) {
  const at = scene.experiment?.visits[0]?.at;
  // A control is tried out on the cluster as it is, which has to have caught up.
  const isTried = usePlayback(({ frameNow, led }) => at !== undefined && led !== undefined && frameNow >= at);
  const session = useSession();
  useEffect(() => {
    // A picture that had to be panned could keep what the teacher does out of sight.
    session.view.setState({ staging: { room: { fit: 'shrink' } } });
    return () => session.view.setState({ staging: undefined });
  }, [session]);
  const { says } = scene;
  const words = says && { AtRest, isScripted: false, ignoresPicture: says !== 'picture', isRead: says !== 'step' };
  if (scene.isBlank)
    return (
      <p role="status" className={styles.empty}>
        {STUDENT.blank}
      </p>
    );
  if (scene.bullets)
    return (
      <section className={styles.bullets}>
        <h2>{scene.bullets.heading}</h2>
        <BulletList lines={scene.bullets.lines} />
      </section>
    );
  return (
    <>
      <div className={styles.diagram}>
        {isTried ? (
          <Boundary>
            <Experiment key={scene.experiment?.lesson?.stops[0]?.name} sentence={scene.direction.says?.lead} />
          </Boundary>
        ) : (
          <Boundary>
            <ClusterDiagram isEmbedded hasBreadcrumb={!isIdea(scene.view?.address ?? '')} words={words} />
          </Boundary>
        )}
        {scene.spot !== undefined && <Spotlight part={scene.spot} />}
      </div>
      <p className="visually-hidden" aria-live="polite">
        {scene.direction.says?.lead} {scene.question?.ask.replaceAll('`', '')}
      </p>
      {scene.terminal !== undefined && <Typed terminal={scene.terminal} />}
    </>
  );
}
