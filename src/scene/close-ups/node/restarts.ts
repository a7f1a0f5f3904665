/** Why a container does not run: how its last run ended, and the back-off before the next. */
import type { ContainerDetails, ContainerExit } from '../../../model/protocol/node-details.ts';
import { translatedOutput } from '../../../words/output.ts';
import { FAINT, INK, INVERSE, LINE, SOFT, WARN } from '../../kit/colours.ts';
import { chip, SMALL, text } from '../../kit/drawing/row.ts';
import { oneLine, secondsText, TEXT, timeLeftText } from '../../kit/node-text.ts';
import type { PodContainer } from './containers.ts';
import type { NodeContext } from './context.ts';
import { bar, type CardWriter, note } from './sheet.ts';

const WORDS = TEXT.container;

/** The kubelet's waits in seconds, from the first to the longest. */
const BACK_OFFS = [10, 20, 40, 80, 160, 300];
const COUNTDOWN_WIDTH = 150;

/** Draws what has gone wrong, and returns the same in words. */
export function troubleLines(
  { state: cluster, open }: NodeContext,
  sheet: CardWriter,
  container: PodContainer,
): string[] {
  const { spec, status, details, state } = container;
  const { lastExit, backOff } = details ?? {};
  const spoken: string[] = [];
  const say = (words: string, colour = INK, isMono = false): void => {
    sheet.paragraph(words, { colour, isMono }, 4);
    spoken.push(words);
  };
  const waiting = details?.waiting ?? status?.state?.waiting;
  // A container that the kubelet stops for good has not failed.
  const isEnding = open?.details?.termination !== undefined;
  if (state.is === 'failing' && waiting?.message && (waiting.reason !== 'CrashLoopBackOff' || !lastExit))
    say(oneLine(waiting.message));
  else if (lastExit?.isCurrent && !isEnding) {
    say(causeOf(container, lastExit));
    if (lastExit.lastLine !== '') say(`${WORDS.log}: ${oneLine(translatedOutput(lastExit.lastLine))}`, SOFT, true);
  } else if (lastExit?.isCurrent === false) say(WORDS.lastRun(WORDS.exited(lastExit.reason, lastExit.exitCode)), SOFT);
  if (backOff === undefined) return spoken;
  const policy = spec.restartPolicy ?? open?.pod?.spec.restartPolicy ?? 'Always';
  sheet.take(4);
  say(backOff.of === 'pull' ? WORDS.pullsAgain : WORDS.restartsIt(policy), SOFT);
  return [...spoken, countdown(sheet, backOff, cluster.now)];
}

function causeOf({ spec, details }: PodContainer, { reason, exitCode, ranMs }: ContainerExit): string {
  const limit = spec.resources?.limits?.memory;
  if (reason === 'OOMKilled' && limit !== undefined) return WORDS.outOfMemory(limit);
  if (reason === 'StartError') return WORDS.notStarted;
  const probe = (['startup', 'liveness'] as const).find((type) => details?.probes[type]?.result === 'failure');
  return probe === undefined ? WORDS.ended(secondsText(Math.max(100, ranMs)), exitCode) : WORDS.probeFailed(probe);
}

function countdown(
  sheet: CardWriter,
  { delayMs, endsAt }: NonNullable<ContainerDetails['backOff']>,
  now: number,
): string {
  const steps = BACK_OFFS.map((seconds) => {
    const isNow = seconds * 1000 === delayMs;
    const colour = isNow ? INVERSE : seconds * 1000 < delayMs ? INK : FAINT;
    const content = text(TEXT.seconds(seconds), { size: SMALL, colour, isBold: isNow });
    return chip(content, isNow ? { fill: INK } : { stroke: LINE }, 20, 4);
  });
  sheet.line(steps, [], 26);
  const left = endsAt - now;
  const says = left > 0 ? WORDS.backOffLeft(timeLeftText(left)) : WORDS.backOffOver;
  sheet.line([bar(sheet.width - COUNTDOWN_WIDTH, left / delayMs, WARN)], [note(says, INK)]);
  return says;
}
