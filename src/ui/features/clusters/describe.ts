/** A stored cluster in words. */
import { PAGE_TRANSLATION } from '../../../words/catalogue.ts';
import { listed } from '../../../words/lists.ts';
import type { Summary } from '../runs/stored-cluster.ts';
import { TEXT } from './text.ts';

export function nameOf({ lesson, workloads }: Summary): string {
  if (lesson !== undefined) return lesson.title ?? TEXT.lesson;
  if (workloads === undefined) return TEXT.unknown;
  const { names, count } = workloads;
  if (count === 0) return TEXT.noWorkloads;
  return count > names.length ? TEXT.andMore(listed(names), count - names.length) : listed(names);
}

export function factsOf({ nodes, actions, branches, drafts, isOwn, lesson }: Summary): string[] {
  return [
    nodes !== undefined && TEXT.nodes(nodes),
    // A lesson's own actions are among them.
    lesson === undefined && TEXT.actions(actions),
    branches > 1 && TEXT.branches(branches),
    drafts > 0 && TEXT.drafts(drafts),
    !isOwn && lesson === undefined && TEXT.foreign,
  ].filter((fact) => fact !== false);
}

const DAY_MS = 86_400_000;
const midnightOf = (ms: number): number => new Date(ms).setHours(0, 0, 0, 0);

/** Such as "yesterday, 16:05". */
export function whenOf({ savedAt }: Summary): string {
  const { code } = PAGE_TRANSLATION;
  // The reader's region decides between 12 and 24 hours.
  const locale = navigator.languages.find((tag) => tag.startsWith(code)) ?? code;
  const days = Math.round((midnightOf(savedAt) - midnightOf(Date.now())) / DAY_MS);
  const date = new Date(savedAt);
  const day =
    days < -1 || days > 0
      ? date.toLocaleDateString(locale, { dateStyle: 'medium' })
      : new Intl.RelativeTimeFormat(locale, { numeric: 'auto' }).format(days, 'day');
  return listed([day, date.toLocaleTimeString(locale, { timeStyle: 'short' })]);
}
