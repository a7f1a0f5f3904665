/** The lines of a sequence diagram, which is drawn on the page and written for Mermaid. */
import type { MessageView, Span, Trace } from '../../../../model/cluster.ts';
import { componentOf } from '../../../../model/machines/address.ts';
import type { Beat } from '../../../../model/protocol/story.ts';
import { lengthText, nameOf } from './spans.ts';

/** A shorter wait is not worth a note. */
const NOTED_WAIT_MS = 50;

export interface Line {
  readonly kind: 'request' | 'response' | 'message' | 'note';
  readonly messageId: number;
  readonly at: number;
  readonly from: string;
  /** Of a note: the same as `from`. */
  readonly to: string;
  readonly text: string;
  /** The controller that speaks or is spoken to. */
  readonly actor?: string | undefined;
  readonly objects?: readonly string[] | undefined;
  readonly failed?: boolean | undefined;
}

export function lineOf({ id, sentAt, from, to, label, traffic, actor, objects, failed }: MessageView): Line {
  const isResponse = traffic === 'response' || (componentOf(from) === 'etcd' && componentOf(to) !== 'etcd');
  const kind = from === to ? 'note' : isResponse ? 'response' : traffic === 'watch' ? 'message' : 'request';
  return { kind, messageId: id, at: sentAt, from, to, text: label, actor, objects, failed };
}

/**
 * The messages that made these steps, oldest first. A step keeps only those that the map draws, so the others between
 * them, such as etcd's answers, are found by their causes among `all`.
 */
export function chainOf(beats: readonly Beat[], all: readonly MessageView[]): MessageView[] {
  const since = beats[0]?.from ?? 0;
  const byId = new Map(all.map((message) => [message.id, message]));
  const chain = new Map<number, MessageView>();
  for (const end of beats.flatMap(({ messages }) => messages)) {
    let message: MessageView | undefined = end;
    while (message !== undefined && !chain.has(message.id) && (message === end || message.dueAt >= since)) {
      chain.set(message.id, message);
      message = byId.get(message.cause);
    }
  }
  return [...chain.values()].sort((a, b) => a.sentAt - b.sentAt || a.id - b.id);
}

/** With `pathOnly` it has only the spans that lead to what was traced. */
export function linesOfTrace({ spans }: Trace, pathOnly: boolean): Line[] {
  return withWaitsJoined(spans.filter(({ onPath }) => onPath || !pathOnly))
    .flatMap(linesOfSpan)
    .sort((one, other) => one.at - other.at);
}

/** A long wait, such as that for an image, is many short ones in a trace. */
function withWaitsJoined(spans: readonly Span[]): Span[] {
  const joined: Span[] = [];
  for (const span of spans) {
    const last = joined.at(-1);
    const isSame = span.kind === 'wait' && last?.service === span.service && nameOf(last) === nameOf(span);
    if (isSame) joined[joined.length - 1] = { ...last, end: span.end };
    else joined.push(span);
  }
  return joined;
}

function linesOfSpan(span: Span): Line[] {
  const { kind, messageId, service: from, to = from, start, end, actor, objects, response, failed } = span;
  const line = { messageId, at: start, from, to, text: nameOf(span), actor, objects };
  switch (kind) {
    case 'act':
      return [{ ...line, kind: 'note' }];
    case 'wait': {
      const text = `${line.text} (${lengthText(end - start)})`;
      return end - start < NOTED_WAIT_MS ? [] : [{ ...line, kind: 'note', text, actor: undefined }];
    }
    case 'message':
      return [{ ...line, kind }];
    case 'request': {
      if (response === undefined) return [{ ...line, kind }];
      const answer = { kind: 'response', messageId, at: end, from: to, to: from, text: response, failed } as const;
      return [{ ...line, kind }, answer];
    }
    case 'serve':
      return [];
  }
}
