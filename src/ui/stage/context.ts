import { createContext, useContext } from 'react';
import type { Layout, MachineBox } from './layout/types.ts';
import type { Structure } from './structure.ts';

/** What the controls on the diagram do. */
export interface StageActions {
  setPower(machine: string, isOn: boolean): void;
  /** Asks the cloud for a load balancer for one of these Services. */
  requestLoadBalancer(services: readonly string[]): void;
}

interface Drawn {
  readonly actions: StageActions;
  readonly layout: Layout;
  readonly structure: Structure;
  /** Whether things can be grabbed: not where somebody else leads, or the cluster is only shown. */
  readonly hasHands: boolean;
}

/** The layout that is drawn: flow nodes find their own boxes in it. */
export const DrawnContext = createContext<Drawn | null>(null);

export function useDrawn(): Drawn {
  const drawn = useContext(DrawnContext);
  if (drawn === null) throw new Error('This part is drawn outside a diagram.');
  return drawn;
}

export function useMachineBox(name: string): MachineBox | undefined {
  return useDrawn().layout.machines.find((box) => box.name === name);
}
