/** What a figure says where its author has no true caption: the page's own verdict on the cluster as it is now. */

import { appsOf } from '../health/apps/apps.ts';
import type { AppLine } from '../health/apps/line.ts';
import { calmOf, troubleOf } from '../health/at-rest.ts';
import { summaryOf } from '../health/summary.ts';
import type { Mirror } from '../mirror/mirror.ts';
import { NARRATED_LETTERS } from '../model/figures/size.ts';
import type { Situation } from '../scene/kit/scene.ts';
import { brokenText } from '../words/index.ts';
import { TEXT } from './text.ts';

/** A caption's lines hold more than the letters that are reckoned for them. */
export const MOST_LETTERS = NARRATED_LETTERS + 25;

/** With as many of the further sentences as there is room for. */
export function sentenceOf({ lead, rest }: Situation): string {
  const sentences = [lead, ...rest.split(/(?<=\.) (?=[A-Z])/)];
  while (sentences.length > 1 && sentences.join(' ').length > MOST_LETTERS) sentences.pop();
  return sentences.join(' ').trim();
}

export function narrationOf(state: Mirror): string {
  const { count, lines } = appsOf(state);
  const apps = { count, lines: lines.filter((line) => !isRefuted(line, state)) };
  const trouble = troubleOf(state.health, apps);
  const [worst] = apps.lines;
  // The reason why an app suffers already names the part of the cluster that is to blame.
  if (worst !== undefined && (worst.state !== 'starts' || trouble === undefined)) return sentenceOf(calmOf(apps));
  // The line about pods also counts the system's own, which a figure does not show.
  const fault = summaryOf(state.health).line?.id === 'pods' ? state.faults.at(-1) : undefined;
  if (fault !== undefined) return brokenText(fault);
  if (trouble !== undefined) return trouble.rest;
  return count > 0 ? TEXT.calm : '';
}

/** One pod that does not listen yet is enough for the verdict that its Service cannot be reached. */
const isRefuted = ({ of, brief }: AppLine, { users }: Mirror): boolean =>
  brief.say === 'app-cut-off' && users.some(({ service, served }) => service === of && Boolean(served?.percent));
