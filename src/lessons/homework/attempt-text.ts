import english from '../../languages/en/attempt.json' with { type: 'json' };
import { catalogue } from '../../words/catalogue.ts';
import type { FailedAttempt, Shortfall } from '../format/tasks.ts';

export const TEXT = catalogue('attempt', english);

export function textOfShortfall({ why, kind, name, field = '', found }: Shortfall): string {
  if (why === 'replicas' || why === 'ready') return TEXT.shortfalls[why]({ kind, name, count: Number(found) });
  const quoted = { kind, name, field, found: found ?? '' };
  return TEXT.shortfalls[why === 'field' && found === undefined ? 'longField' : why](quoted);
}

export function textOfFailure(failure: FailedAttempt): string {
  if (failure.why === 'broken') return failure.text;
  if (failure.why === 'stopped') return TEXT.stopped(failure.app);
  if (failure.why === 'early') return TEXT.early;
  if (failure.why === 'revision-selected') return TEXT.revisionSelected(failure.name);
  if (failure.why === 'redirected') return TEXT.redirected(failure.name);
  if (failure.why === 'paused') return TEXT.paused(failure.name);
  if (failure.why === 'empty-probe') return TEXT.emptyProbe(failure.name);
  if (failure.isShown) return TEXT.shown(failure.pods.length);
  return failure.pods.length > 0 ? TEXT.relapse : TEXT.passing;
}
