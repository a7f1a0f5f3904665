/** Where several workloads all call the same few, their lines meet in one point instead of crossing each other. */

export interface Junction<One, Call> {
  readonly callers: readonly One[];
  readonly callees: readonly One[];
  /** One from each caller to each callee. */
  readonly calls: readonly Call[];
}

/** Of lines: two callers of three callees need five instead of six, and none of them cross. */
const LEAST_SAVED = 1;
/** More callers are not searched, because every pair of them is compared. */
const MOST_CALLERS = 40;

export function junctionsOf<One, Call extends { readonly from: One; readonly to: One }>(
  calls: readonly Call[],
): Junction<One, Call>[] {
  const called = new Map<One, Set<One>>();
  for (const { from, to } of calls) called.set(from, (called.get(from) ?? new Set<One>()).add(to));
  const busy = [...called].filter(([, some]) => some.size > 1);
  if (busy.length > MOST_CALLERS) return [];
  const candidates = busy.flatMap(([, one], i) =>
    busy.slice(0, i).map(([, other]) => {
      const callees = [...one].filter((callee) => other.has(callee));
      const callers = busy.flatMap(([caller, own]) => (callees.every((callee) => own.has(callee)) ? [caller] : []));
      // Two callers of the same two callees save no line, but a crossing.
      const areAlike = callees.length === 2 && one.size === 2 && other.size === 2;
      const saved = callers.length * callees.length - callers.length - callees.length;
      return { callers, callees, saved: saved || +areAlike };
    }),
  );
  const [best] = candidates.sort((one, other) => other.saved - one.saved);
  if (best === undefined || best.saved < LEAST_SAVED) return [];
  const { callers, callees } = best;
  const isJoined = ({ from, to }: Call): boolean => callers.includes(from) && callees.includes(to);
  const rest = calls.filter((call) => !isJoined(call));
  return [{ callers, callees, calls: calls.filter(isJoined) }, ...junctionsOf<One, Call>(rest)];
}
