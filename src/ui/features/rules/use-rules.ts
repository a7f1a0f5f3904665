import type { NodeRules, RuleCounts } from '../../../model/cluster.ts';
import { useCloud } from '../../session/cloud.ts';
import { useAnswer } from '../../session/use-answer.ts';
import { useSlowComponent, useSlowMirror } from '../../session/use-slow.ts';

/** The rules of a node, asked for again when its kernel has got others; null for a Node without a machine. */
export function useRules(node: string): NodeRules | null | undefined {
  const version = JSON.stringify([useSlowComponent(`machine@${node}`)?.view, useCloud()?.routes]);
  return useAnswer({ ask: 'rules', node }, version);
}

/** Their counters, asked for again when time has moved. */
export function useCounts(node: string): RuleCounts {
  const now = useSlowMirror('now', (mirror) => mirror.now);
  return useAnswer({ ask: 'ruleCounts', node }, now) ?? {};
}
