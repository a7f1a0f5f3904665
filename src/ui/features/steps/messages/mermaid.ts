import type { Trace } from '../../../../model/cluster.ts';
import { componentOf, hostOf } from '../../../../model/machines/address.ts';
import { componentName } from '../../../../scene/kit/components.ts';
import { say } from '../../../../words/index.ts';
import { type Line, linesOfTrace } from './lines.ts';
import { TEXT } from './text.ts';

/** Mermaid refuses a diagram of more than 50,000 characters, and nobody reads one that long. */
const MOST_CHARS = 40_000;

const ARROWS = { request: '->>', response: '-->>', message: '-)' } as const;

/** A trace as a Mermaid sequence diagram. With `pathOnly` it has only the spans that lead to what was traced. */
export const toMermaid = (trace: Trace, pathOnly: boolean): string =>
  mermaidOf(say(trace.fact), linesOfTrace(trace, pathOnly), pathOnly ? 0 : trace.dropped);

/** `dropped` more messages belong to it. */
export function mermaidOf(title: string, all: readonly Line[], dropped: number): string {
  const ids = new Map<string, string>();
  // The number keeps an id from being one of Mermaid's keywords.
  const idOf = (address: string): string => {
    if (!ids.has(address)) ids.set(address, `${componentOf(address).replace(/[^a-z]/gi, '_')}_${ids.size + 1}`);
    return ids.get(address) as string;
  };
  const written: string[] = [];
  let length = 0;
  for (const line of all) {
    if (length > MOST_CHARS) break;
    const { kind, from, to, failed, actor } = line;
    const arrow = kind === 'note' ? undefined : failed && kind === 'response' ? '--x' : ARROWS[kind];
    const text = actor === undefined ? line.text : `${line.text} (${actor})`;
    written.push(`${arrow ? idOf(from) + arrow + idOf(to) : `Note over ${idOf(from)}`}: ${escaped(text)}`);
    length += (written.at(-1) as string).length + 5;
  }
  const left = all.length - written.length + dropped;
  const [first] = ids.values();
  const lines = [
    `accTitle: ${escaped(title)}`,
    ...[...ids].map(([address, id]) => `participant ${id} as ${participantOf(address, [...ids.keys()])}`),
    ...written,
    ...(left > 0 ? [`Note over ${first}: ${escaped(TEXT.dropped(left))}`] : []),
  ];
  return `sequenceDiagram\n${lines.map((line) => `    ${line}\n`).join('')}`;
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
