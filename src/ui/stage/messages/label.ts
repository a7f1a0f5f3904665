import type { MessageView } from '../../../model/cluster.ts';
import type { Beat } from '../../../model/story.ts';
import { messageLabel } from '../../../words/index.ts';
import { componentOf } from '../../session/keys.ts';

/** What a message says, in Kubernetes' words for people. */
export const labelOf = ({ fact, label }: MessageView): string => (fact === undefined ? label : messageLabel(fact));

/** The message of a beat that has a label: the last that whoever acts has sent to the API server, or else heard from it. */
export function labelledIn({
  messages,
  actors: [actor = ''],
}: Pick<Beat, 'messages' | 'actors'>): MessageView | undefined {
  const between = (one: string, other: string): readonly MessageView[] =>
    messages.filter(({ from, to }) => componentOf(from) === one && componentOf(to) === other);
  const sent = between(componentOf(actor), 'apiserver');
  const message = sent.at(-1) ?? between('apiserver', componentOf(actor)).at(-1);
  if (message?.fact?.say !== 'object-wanted') return message;
  // Three that say the same are one.
  const count = sent.filter((one) => labelOf(one) === labelOf(message)).length;
  return count > 1 ? { ...message, fact: { ...message.fact, count } } : message;
}
