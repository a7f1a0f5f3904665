import { spoken } from '../../../../words/spoken.ts';

/** What the inspector says of preemption. */
export const TEXT = spoken('inspector/preemption', {
  title: 'Preemption',
  madeRoom: (priority: number, node: string) =>
    `No node had room for this pod of priority ${priority}, so the scheduler made room on ${node}.`,
  hadToGo: 'Had to go',
  victim: (priority: number, breaksBudget: boolean) =>
    `priority ${priority}${breaksBudget ? ', despite its PodDisruptionBudget' : ''}`,
  others: 'What other nodes would have cost',
  cost: (pods: number, highest: number, broken: number) =>
    `${pods === 1 ? '1 pod of priority' : `${pods} pods of priority up to`} ${highest}${broken > 0 ? `, ${broken} despite a budget` : ''}`,
  rule: 'It picks the node with the fewest broken budgets, then the lowest priorities, the fewest victims, and the youngest.',
  gaveWay: 'The scheduler deleted this pod to make room for one of higher priority.',
  for: 'Had to go for',
} as const);
