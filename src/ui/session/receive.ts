import type { FrameEvent, SourceEvent } from '../../model/channel/source.ts';
import type { MessageView } from '../../model/cluster.ts';
import { HORIZON_MINUTES } from '../../model/protocol/forward.ts';
import { translatedSubject } from '../../words/output.ts';
import { waitForRetry } from '../kit/failures/missing-scripts.ts';
import { STORY_TEXT } from '../kit/story-text.ts';
import { KEPT_SKIPS } from './playback.ts';
import { say } from './said.ts';
import type { Session } from './session.ts';
import { hearStory } from './story.ts';
import { TEXT } from './text.ts';

/** Branches of the same name are numbered, as in "what if (2)". */
const WITHOUT_NUMBER = /^.*?(?=(?: \(\d+\))?$)/;

/** Puts what the source reports into the session's stores. Answers, a comparison and the bridge subscribe to their own events. */
export function receive(session: Session, event: SourceEvent): void {
  const { mirror, past, playback } = session;
  switch (event.type) {
    case 'frame':
      receiveFrame(session, event);
      break;
    case 'story':
      hearStory(session, event);
      break;
    case 'history': {
      const branches = event.history.branches.map((one) => ({
        ...one,
        name: one.name.replace(WITHOUT_NUMBER, translatedSubject),
      }));
      const view = { ...event.history, branches };
      mirror.know(view.branches);
      const { begun, undone } = view;
      past.setState({ view, ...(begun !== undefined && { begun, undone: undone && translatedSubject(undone) }) });
      break;
    }
    case 'declined':
      say(session, event.why === 'nothingAhead' ? STORY_TEXT.nothingAhead(HORIZON_MINUTES) : STORY_TEXT.nothingToUndo);
      break;
    case 'making':
      playback.setState({ making: event.progress !== undefined, progress: event.progress });
      past.setState({ loading: undefined });
      break;
    case 'loading':
      playback.setState({ making: false });
      past.setState({ loading: event.done });
      break;
    case 'loaded':
      past.setState({ loading: undefined, loaded: event, picture: undefined });
      break;
    case 'crashed':
      // The reader gets a sentence; whoever fixes the model looks here.
      console.error(event.error);
      playback.setState({ crashed: event.fact });
      break;
    case 'stopped':
      playback.setState({ stopped: event.message, stoppedRun: event.run, making: false, playing: false, rate: 0 });
      break;
    case 'scriptMissing':
      void waitForRetry().then(() => session.source.retryScript?.());
      break;
    case 'fallback':
      playback.setState({ fallback: event.reason });
      break;
    case 'died':
      playback.setState({ missing: TEXT.engineDied, fallback: undefined, making: false, rate: 0 });
      past.setState({ loading: undefined });
      break;
    case 'missing':
      playback.setState({ missing: event.reason, fallback: undefined });
      break;
  }
}

function receiveFrame(session: Session, { frame, epoch, playback: state, place, record }: FrameEvent): void {
  const { mirror, playback } = session;
  const { run, branch } = mirror;
  if (place !== undefined && place.run !== run) {
    playback.setState({ stopped: undefined, stoppedRun: undefined, crashed: undefined, making: false, skips: [] });
    // The first one takes the place of nothing, or of the same cluster as the build recorded it.
    if (run > 0) forgetRun(session);
  }
  // A refusal belongs to a moment that a rewind has left.
  if (frame.now < mirror.now && session.view.getState().refusal !== null) session.view.setState({ refusal: null });
  const pointedAt = place === undefined || place.branch === branch ? [] : messagesPointedAt(session);
  mirror.apply(frame, epoch, place, record);
  for (const message of pointedAt)
    if (!isSameMessage(message, mirror.message(message.id))) forgetMessage(session, message.id);
  const newest = place?.newest ?? frame.now;
  const at = { frameWallMs: performance.now(), frameNow: frame.now, newest };
  const { skipped, told } = state;
  const before = playback.getState().skips;
  const skips = frame.full ? before.filter(({ to }) => to <= frame.now) : before;
  playback.setState({
    ...state,
    told,
    countdown: state.countdown,
    led: state.led,
    isFull: state.isFull,
    skips: skipped ? [...skips.slice(-KEPT_SKIPS), skipped] : skips,
    ...at,
  });
}

/** Of another run nothing is left that was said or chosen about this one. */
function forgetRun({ past, view }: Session): void {
  past.setState({ begun: undefined, loading: undefined, loaded: undefined });
  view.setState({ selection: null, traced: null, contextMenu: null, refusal: null });
}

/** Messages that the page shows by their ids. In another branch the same id may be another message. */
function messagesPointedAt({ mirror, view }: Session): readonly MessageView[] {
  const { selection, traced } = view.getState();
  const ids = [
    selection?.type === 'message' ? selection.id : undefined,
    typeof traced === 'number' ? traced : undefined,
  ];
  return ids.flatMap((id) => (id === undefined ? [] : (mirror.message(id) ?? [])));
}

const isSameMessage = (one: MessageView, other: MessageView | undefined): boolean =>
  one.sentAt === other?.sentAt && one.from === other.from && one.to === other.to && one.label === other.label;

function forgetMessage({ view }: Session, id: number): void {
  view.setState((draft) => {
    if (draft.selection?.type === 'message' && draft.selection.id === id) draft.selection = null;
    if (draft.traced === id) draft.traced = null;
  });
}
