import type { Mark, MessageView } from '../../../model/cluster.ts';

const CHANGES = /^(POST|PUT|PATCH|DELETE) /;
const ONLY_LOOKS = /\/(exec|attach|portforward)\b|reviews\b|dryRun/;

/** How many commands since that time have changed something; what only looks, or was refused, is free. */
export function movesOf(
  { messages, marks }: { readonly messages: readonly MessageView[]; readonly marks: readonly Mark[] },
  since: number,
): number {
  const own = messages.filter(
    ({ sentAt, from, to }) => sentAt >= since && from.startsWith('kubectl@') !== to.startsWith('kubectl@'),
  );
  const writes = own.filter(({ traffic, label }, i) => {
    if (traffic !== 'request' || !CHANGES.test(label) || ONLY_LOOKS.test(label)) return false;
    const reply = own.slice(i).find((later) => later.traffic === 'response');
    return reply !== undefined && !reply.failed;
  });
  return new Set(writes.map(({ sentAt }) => marks.findLast(({ at }) => at <= sentAt))).size;
}
