import type { Tables } from '../../tables.ts';
import { count } from '../words/grammar.ts';

export const TABLES: Tables = {
  'inspector/preemption': {
    title: 'Preemption',
    madeRoom: (priority, node) =>
      `Kein Node hatte Platz für diesen Pod mit Priorität ${priority}, also schuf der Scheduler Platz auf ${node}.`,
    hadToGo: 'Verdrängt',
    victim: (priority, breaksBudget) => `Priorität ${priority}${breaksBudget ? ', trotz PodDisruptionBudget' : ''}`,
    others: 'Was andere Nodes gekostet hätten',
    cost: (pods, highest, broken) =>
      `${count(pods, 'Pod mit', 'Pods bis')} Priorität ${highest}${broken > 0 ? `, ${broken} trotz Budget` : ''}`,
    rule: 'Er wählt den Node mit den wenigsten verletzten Budgets, dann den niedrigsten Prioritäten, den wenigsten und jüngsten Opfern.',
    gaveWay: 'Der Scheduler hat diesen Pod für einen mit höherer Priorität gelöscht.',
    for: 'Verdrängt von',
  },
};
