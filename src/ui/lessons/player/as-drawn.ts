import type { BeatFact } from '../../../words/beat-facts.ts';
import { beatText } from '../../../words/index.ts';
import { TEXT } from './text.ts';

/**
 * A step's sentences in the terms of `idea/cluster`, which has no names of ReplicaSets and no EndpointSlices, and calls
 * containerd the runtime. Undefined where the usual ones fit.
 */
export function asDrawn(fact: BeatFact): readonly [lead: string, rest?: string] | undefined {
  switch (fact.say) {
    case 'set-made':
      return [TEXT.drawn.set(fact.copies)];
    case 'pods-made':
      return [TEXT.drawn.made(fact.pods, fact.app ?? fact.set)];
    case 'images-fetched':
      return fact.why === 'again' ? undefined : [TEXT.drawn.pulls(fact.nodes.length)];
    case 'containers-started':
      return [TEXT.drawn.starts(fact.nodes.length)];
    case 'pods-wanted':
    case 'pods-ready':
      return [beatText(fact).lead];
    case 'endpoints-listed':
      return [TEXT.drawn.listed(fact.ready)];
    default:
      return undefined;
  }
}
