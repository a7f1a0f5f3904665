import { describe, expect, it } from 'vitest';
import type { Finding } from '../../model/protocol/diagnosis.ts';
import type { Beat } from '../../model/protocol/story.ts';
import { type Answered, type Moment, whatIsSaid } from './what-is-said.ts';

const LINES = [
  { text: 'NotReady', at: 45, objects: [], isDecisive: false },
  { text: 'replaced', at: 350, objects: [], isDecisive: true },
  { text: 'Terminating', at: 380, objects: [], isDecisive: false },
];
const beat = { fact: { say: 'nothing-changed' }, objects: [] } as Partial<Beat> as Beat;
const finding = (id: string): Finding => ({ id, harm: 'fails' }) as Finding;

function said(answer: Partial<Answered>, more: Moment = {}, findings: Finding[] = []): string {
  const examine = () => ({ apps: 1, findings, health: [] });
  const chosen = whatIsSaid({
    answer: { lines: LINES, now: 360, until: 500, findings: ['node'], ...answer },
    examine,
    ...more,
  });
  return chosen.voice === 'answer' ? chosen.lines.map(({ text }) => text).join(' ') : chosen.voice;
}

describe('an answer', () => {
  it('comes after the story, and says only what has happened', () => {
    expect(said({}, { step: { beat, progress: 'shown' } })).toBe('step');
    expect(said({}, { step: { beat, progress: 'read' } })).toBe('NotReady replaced');
    expect(said({ now: 380 }, { step: { beat, progress: 'outdated' } })).toBe('NotReady replaced Terminating');
  });

  it('waits for its decisive clause while no story is told', () => {
    expect(said({ now: 100 })).toBe('calm');
    expect(said({ now: 350 })).toBe('NotReady replaced');
  });

  it('takes the place of a burst or a wait when a command has taken the clock past its decisive clause', () => {
    const fillers: Moment[] = [{ burst: beat }, { step: { beat, progress: 'outdated', isFollowed: true } }];
    const saidWith = (answer: Partial<Answered>): string[] => fillers.map((one) => said(answer, one));
    expect(saidWith({})).toEqual(['step', 'wait']);
    expect(saidWith({ isOverrun: true, now: 100 })).toEqual(['step', 'wait']);
    expect(saidWith({ isOverrun: true })).toEqual(['NotReady replaced', 'NotReady replaced']);
    expect(said({ isOverrun: true }, { step: { beat, progress: 'shown', isFollowed: true } })).toBe('step');
  });

  it('gives way only when it has been read, and only to what it does not cover', () => {
    expect(said({}, {}, [finding('other')])).toBe('NotReady replaced');
    expect(said({ isRead: true }, {}, [finding('node')])).toBe('NotReady replaced');
    expect(said({ isRead: true }, {}, [finding('other')])).toBe('finding');
    expect(said({ isRead: true, now: 501 })).toBe('calm');
  });

  it('comes before an older trouble while its own lasts, but not before what has happened since', () => {
    const both = [finding('older'), finding('node')];
    expect(said({ isRead: true }, {}, both)).toBe('NotReady replaced');
    expect(said({ isRead: true, now: 501, isLatest: true }, {}, both)).toBe('NotReady replaced Terminating');
    expect(said({ isRead: true, now: 501, isLatest: false }, {}, both)).toBe('finding');
  });

  it('stays beyond the time that it has looked at while its trouble lasts, or nothing else has happened', () => {
    const late = { isRead: true, now: 501 };
    expect(said(late, {}, [finding('node')])).toBe('NotReady replaced Terminating');
    expect(said({ ...late, isLatest: true })).toBe('NotReady replaced Terminating');
    expect(said({ ...late, isLatest: true }, {}, [finding('other')])).toBe('finding');
  });

  it('takes the place of a step that only counts served requests, or that would show a finding that it covers', () => {
    const step = (fact: object): Moment => ({ step: { beat: { ...beat, fact } as Beat, progress: 'shown' } });
    expect(said({}, step({ say: 'requests-counted', unanswered: 0 }))).toBe('NotReady replaced');
    expect(said({ now: 0 }, step({ say: 'requests-counted', unanswered: 0 }))).toBe('step');
    expect(said({}, step({ say: 'requests-counted', unanswered: 3 }))).toBe('step');
    expect(said({}, step({ say: 'only-retries' }), [finding('node')])).toBe('NotReady replaced');
    expect(said({}, step({ say: 'only-retries' }), [finding('other')])).toBe('finding');
  });
});
