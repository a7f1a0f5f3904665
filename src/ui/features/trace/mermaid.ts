import type { Span, Trace } from '../../../model/cluster.ts';
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import { componentName } from '../../../scene/kit/components.ts';
import { say } from '../../../words/index.ts';
import { lengthText, nameOf } from './rows.ts';
import { TEXT } from './text.ts';

/** Mermaid refuses a diagram of more than 50,000 characters, and nobody reads one that long. */
const MOST_CHARS = 40_000;
/** A shorter wait is not worth a note. */
const NOTED_WAIT_MS = 50;

interface Line {
  readonly at: number;
  readonly from: string;
  /** Absent for a note. */
  readonly to?: string;
  readonly arrow?: '->>' | '-->>' | '--x' | '-)';
  readonly text: string;
}

/** A trace as a Mermaid sequence diagram. With `pathOnly` it has only the spans that lead to what was traced. */
export function toMermaid({ fact, spans, dropped }: Trace, pathOnly: boolean): string {
  const all = withWaitsJoined(spans.filter(({ onPath }) => onPath || !pathOnly))
    .flatMap(linesOf)
    .sort((one, other) => one.at - other.at);
  const ids = new Map<string, string>();
  // The number keeps an id from being one of Mermaid's keywords.
  const idOf = (address: string): string => {
    if (!ids.has(address)) ids.set(address, `${componentOf(address).replace(/[^a-z]/gi, '_')}_${ids.size + 1}`);
    return ids.get(address) as string;
  };
  const written: string[] = [];
  let length = 0;
  for (const { from, to, arrow, text } of all) {
    if (length > MOST_CHARS) break;
    written.push(`${to === undefined ? `Note over ${idOf(from)}` : idOf(from) + arrow + idOf(to)}: ${escaped(text)}`);
    length += (written.at(-1) as string).length + 5;
  }
  const left = all.length - written.length + (pathOnly ? 0 : dropped);
  const [first] = ids.values();
  const lines = [
    `accTitle: ${escaped(say(fact))}`,
    ...[...ids].map(([address, id]) => `participant ${id} as ${participantOf(address, [...ids.keys()])}`),
    ...written,
    ...(left > 0 ? [`Note over ${first}: ${escaped(TEXT.dropped(left))}`] : []),
  ];
  return `sequenceDiagram\n${lines.map((line) => `    ${line}\n`).join('')}`;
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

function linesOf(span: Span): Line[] {
  const { kind, service: from, to = from, start, end, actor, response, failed } = span;
  const text = actor === undefined ? nameOf(span) : `${nameOf(span)} (${actor})`;
  switch (kind) {
    case 'act':
      return [{ at: start, from, text }];
    case 'wait':
      return end - start < NOTED_WAIT_MS
        ? []
        : [{ at: start, from, text: `${nameOf(span)} (${lengthText(end - start)})` }];
    case 'message':
      return [{ at: start, from, to, arrow: '-)', text }];
    case 'request': {
      const request: Line = { at: start, from, to, arrow: '->>', text };
      if (response === undefined) return [request];
      return [request, { at: end, from: to, to: from, arrow: failed ? '--x' : '-->>', text: response }];
    }
    case 'serve':
      return [];
  }
}

/** The machine is named for a node's agents, and wherever the diagram has several of a component. */
function participantOf(address: string, all: readonly string[]): string {
  const component = componentOf(address);
  const isOfNode = /^(kubelet|containerd|cni|kube-proxy|machine)$/.test(component);
  const hasTwin = all.some((other) => other !== address && componentOf(other) === component);
  const name = escaped(componentName(component));
  return isOfNode || hasTwin ? `${name}<br/>${escaped(hostOf(address))}` : name;
}

/**
 * Writes as an entity code every sign that Mermaid could read as syntax, HTML, a comment or a formula. A colon counts
 * only after the words that Mermaid looks for in front of one.
 */
function escaped(text: string): string {
  const signs = /wrap|style|classDef/i.test(text)
    ? /[^\p{L}\p{N} .,/()=_'?…·-]|ﬂ/gu
    : /[^\p{L}\p{N} .,/()=_'?…·:-]|ﬂ/gu;
  const line = text.replace(/[\s\p{Cc}]+/gu, ' ').trim() || '…';
  return line.replace(signs, (sign) => `#${sign.codePointAt(0)};`);
}
