import { expect, it, vi } from 'vitest';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { type } from '../../features/terminal/terminals.ts';
import { toggleClock } from '../../session/clock.ts';
import { createTestSession } from '../../testing/session.ts';
import { lessonStore } from '../player/store.ts';
import { noteEdit, saveFiles } from './files.ts';

it('typing in a lesson ends the lesson’s own hold, but not the reader’s pause', () => {
  const setPlaying = (playing: boolean): void => session.playback.setState({ playing });
  const answerCommand = vi.fn();
  const session = createTestSession({
    play: () => setPlaying(true),
    pause: () => setPlaying(false),
    answerCommand,
    query: vi.fn().mockResolvedValue(null),
  });
  lessonStore(session).setState({ lesson: { stops: [] } as unknown as Lesson, phase: 'before' });
  const playsAfterTyping = (): boolean => {
    noteEdit(session, 'web.yaml', 'kind: Pod');
    saveFiles(session);
    type(session, 'ls\n');
    return session.playback.getState().playing;
  };
  expect(playsAfterTyping()).toBe(true);
  toggleClock(session);
  expect(playsAfterTyping()).toBe(false);
  expect(answerCommand).toHaveBeenCalledOnce();
  session.source.play();
  session.source.pause();
  expect(playsAfterTyping()).toBe(true);
});
