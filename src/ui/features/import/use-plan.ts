import { useEffect, useState } from 'react';
import type { ImportPlan, PlanRequest } from '../../../model/import/protocol.ts';
import { useSession } from '../../session/context.ts';
import { callImport } from './call.ts';

/** Typing goes on for a while, and a chart takes time to render. */
const REPLAN_AFTER_MS = 250;

export interface Planned {
  readonly plan?: ImportPlan;
  /** The one that `plan` answers, which may be an earlier one. */
  readonly request?: PlanRequest;
  readonly failure?: string;
}

/** The latest plan. It stays until the next has been made. */
export function usePlan(request: PlanRequest): Planned {
  const session = useSession();
  const [planned, setPlanned] = useState<Planned>({});
  useEffect(() => {
    let isWanted = true;
    const replan = (): Promise<unknown> =>
      callImport(session, 'planImport', request).then(
        (plan) => isWanted && setPlanned({ plan, request }),
        ({ message }: Error) => isWanted && setPlanned((before) => ({ ...before, failure: message })),
      );
    const timer = setTimeout(replan, Object.keys(request.choice).length === 0 ? 0 : REPLAN_AFTER_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [session, request]);
  return planned;
}
