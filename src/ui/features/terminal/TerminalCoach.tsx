import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { errorIn, mistakeOf } from '../../../model/text/common-mistakes.ts';
import { useSession } from '../../session/context.ts';
import { guideStore } from '../../session/guide.ts';
import { Coach, CommandCoach } from '../coach/Coach.tsx';
import { habitOf, slipOf } from '../coach/commands.ts';
import { showsCompose } from '../coach/compose.ts';
import { TEXT } from '../coach/text.ts';
import { plain } from './paint.ts';
import { terminalsStore } from './terminals.ts';

/** So much of an answer is searched for a mistake. */
const MOST_READ = 20_000;
/** What kubectl prints when a Deployment's pods are replaced, which is most people's first try in a challenge. */
const REPLACED = /^(pod "\S+-\w{6,10}-\w{5}" deleted|deployment\S+ restarted)/m;

/**
 * Explains the latest command's error where no task does. In a lesson it skips the command that was typed before it
 * appeared, because a task may have asked for that error.
 */
export function TerminalCoach({ isInLesson = false }: { readonly isInLesson?: boolean }): ReactNode {
  const session = useSession();
  const terminals = terminalsStore(session);
  const [skipped] = useState(isInLesson && terminals.getState().typedAt);
  const printed = useStore(terminals, ({ shown, typedAt, isOwn }) => {
    if (!isOwn || shown === undefined || typedAt?.terminal !== shown.id || typedAt === skipped) return '';
    const start = Math.max(0, typedAt.end - shown.from);
    return plain(shown.text.slice(start, start + MOST_READ));
  });
  const isRepairing = useStore(guideStore(session), ({ guide }) => guide?.asksForRepair);
  if (isRepairing && REPLACED.test(printed)) return <CommandCoach text={TEXT.sameTemplate} />;
  if (!isInLesson && showsCompose(printed)) return <Coach advice="composeFile" />;
  const [line = ''] = printed.replace(/^\$ /, '').split('\n', 1);
  const hasFailed = errorIn(printed) !== undefined;
  const mistake = hasFailed ? mistakeOf(printed) : undefined;
  const text =
    habitOf(line, printed) ??
    (hasFailed ? slipOf(line, printed, session.mirror.keysOfKind('Pod')) : undefined) ??
    // The link to a lesson is for free play.
    (isInLesson && mistake && TEXT.mistakes[mistake]);
  return text ? <CommandCoach text={text} /> : <Coach advice={mistake} />;
}
