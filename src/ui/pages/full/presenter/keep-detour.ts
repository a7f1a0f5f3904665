import { detourStore } from '../../../lessons/player/detour-store.ts';
import { reopenDraft } from '../../../lessons/player/draft.ts';
import { leadInOf, textOfDetour } from '../../../lessons/player/of-run.ts';
import { lessonStore, stopOf } from '../../../lessons/player/store.ts';
import { TEXT as LESSON } from '../../../lessons/player/text.ts';
import { openBackgroundEngine } from '../../../session/background-engine.ts';
import { say } from '../../../session/said.ts';
import type { Session } from '../../../session/session.ts';
import { TEXT } from './text.ts';

/** Writes the detour as stops into the teacher's drafts, while the lecture goes on. */
export async function keepDetour(session: Session): Promise<void> {
  const state = lessonStore(session).getState();
  const start = detourStore(session).getState().detour?.start;
  if (state.lesson === undefined || start === undefined) return;
  const { layers = 'traffic' } = session.view.getState().choices;
  const leadIn = leadInOf(state.lesson, state, start.at);
  const run = await session.source.query({ ask: 'run', isQuick: true });
  if (run.inputs.length === start.inputs) return say(session, TEXT.keep.nothing);
  say(session, TEXT.keep.working);
  const engine = openBackgroundEngine();
  try {
    let made = await engine.call('teaching', 'draft', { ...run, detour: { start, leadIn } });
    // The stops keep the run's seed, so no other seed is waited for.
    while ('tried' in made) made = made.early ?? (await engine.call('teaching', 'draft', null));
    if (made.stops.length === 0) return say(session, TEXT.keep.nothing);
    reopenDraft(textOfDetour(leadIn, made, `${TEXT.labels.whatIf} ${stopOf(state)?.name}`, layers));
    say(session, TEXT.keep.done(leadIn.stops.length + made.stops.length));
  } catch (error) {
    say(session, LESSON.made.failed((error as Error).message));
  } finally {
    engine.close();
  }
}
