import type { Fault } from '../../../model/cluster.ts';
import type { ComesBack, Fact } from '../../../words/facts.ts';
import type { BaseBody } from '../../kernel/types.ts';

/** What the log keeps of a fault that was planned, begins or heals. */
export type FaultAct = FaultPlanned | FaultBegun | FaultHealed;

export interface FaultPlanned extends BaseBody {
  readonly type: 'plan';
  readonly planned: Fault;
  readonly inMs: number;
}

export interface FaultBegun extends BaseBody {
  readonly type: 'fault';
  readonly fault: Fault;
}

export interface FaultHealed extends BaseBody, Healing {
  readonly type: 'heal';
  readonly fault: Fault;
}

/** What came back with the end of a fault. */
export interface Healing {
  /** When the process runs again that it has kept down. */
  readonly comesBack?: ComesBack;
  /** Another fault that still goes on does the same, or the same to something else of its kind. */
  readonly but?: 'same' | 'alike';
}

/** What it means. */
export function factOfAct(act: FaultAct): Fact {
  switch (act.type) {
    case 'plan':
      return { say: 'fault-planned', fault: act.planned, inMs: act.inMs };
    case 'fault':
      return { say: 'fault-begun', fault: act.fault };
    case 'heal':
      return { say: 'fault-healed', fault: act.fault, comesBack: act.comesBack, but: act.but };
  }
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    faultsActs: FaultPlanned | FaultBegun | FaultHealed;
  }
}
