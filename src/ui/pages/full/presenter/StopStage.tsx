import { useEffect } from 'react';
import { useStore } from 'zustand';
import { controlsOf, type Stop } from '../../../../lessons/format/lesson.ts';
import { ClusterDiagram } from '../../../features/diagram/ClusterDiagram.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { onWall } from '../../../lessons/guide/on-wall.ts';
import { colourStore } from '../../../lessons/player/colours.ts';
import { detourStore } from '../../../lessons/player/detour-store.ts';
import { isAsking, playsWithoutBeats } from '../../../lessons/player/standing.ts';
import { isPictureOfDetour, keepsPicture, narrowingOf } from '../../../lessons/player/stop-view.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useSession } from '../../../session/context.ts';
import { useView } from '../../../session/selectors.ts';
import { KeepCrop, useCrop } from '../../learn/stop/crop.ts';
import { useSelectionMenu } from '../parts/use-selection-menu.tsx';
import { isLive } from './what-if.ts';

/** The diagram without its band and buttons. In a lesson, only the controls that its stop names are drawn. */
export function StopStage({ stop }: { readonly stop: Stop | undefined }) {
  const session = useSession();
  const baseline = useStore(detourStore(session), ({ detour }) => detour?.leftBySlides);
  // That picture's buttons would try other requests than the one that the stop sends.
  const sendsRequest = stop?.do !== undefined && !stop.touch && /^idea\/access/.test(stop.view ?? '');
  const isSilent = (useLesson(isAsking) && stop !== undefined) || sendsRequest;
  const isPlaying = useLesson((state) => state.phase === 'playing' && !state.isHeld && playsWithoutBeats(state));
  const menu = useSelectionMenu();
  const isLivePlay = useLesson(isLive);
  const crop = useCrop();
  const address = useView((state) => state.address);
  const isKept = useLesson((state) => isPictureOfDetour(state, address));
  const mayShrink = useView(({ dock }) => dock.isOpen) || isLivePlay;
  const { colours } = useStore(colourStore(session));
  useEffect(() => {
    // In a detour a click on a pod offers its actions, so the picture's own controls stay off.
    const ofKept = address === 'idea/cluster' ? ['plug/*'] : [];
    const ofLive = isKept ? ofKept : ['*'];
    const touch = stop === undefined ? ofLive : controlsOf(isSilent ? undefined : stop);
    session.view.setState({
      ledBy: baseline ? 'detour' : 'wall',
      staging: onWall(touch, {
        room: { fit: mayShrink ? 'shrink' : 'crop' },
        secrets: { answer: isSilent },
        playback: isPlaying ? 'stepped' : undefined,
      }),
      memory: { crop, colours, baseline },
      narrow: stop || keepsPicture(session) ? narrowingOf(session) : undefined,
    });
    return () => session.view.setState({ ledBy: undefined, staging: undefined, memory: undefined, narrow: undefined });
  }, [session, stop, isSilent, crop, isPlaying, baseline, address, isKept, mayShrink, colours]);
  return (
    <Boundary>
      <ClusterDiagram
        isEmbedded={stop !== undefined || isKept}
        hasWords={false}
        hasBreadcrumb={false}
        beside={isLivePlay ? menu : undefined}
        renderOver={(scene) => <KeepCrop scene={scene} />}
      />
    </Boundary>
  );
}
