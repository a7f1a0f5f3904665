/** A hub is called by so many that its arrows would hide the rest of the app. They are drawn as one. */
import type { AppRole } from '../../../model/apps/known-images.ts';

interface Link<One> {
  readonly from: One;
  readonly to: One;
}

export interface Bundle<One, Call> {
  readonly hub: One;
  /** With `in` the others call the hub. With `out` it calls them, as a collector does for their metrics. */
  readonly way: 'in' | 'out';
  readonly others: readonly One[];
  readonly calls: readonly Call[];
}

const LEAST: Readonly<Partial<Record<AppRole | 'app', number>>> = { telemetry: 3, tool: 4, app: 8 };

/** The arrows to a database, a queue or a front end are the architecture, however many they are. */
export function bundlesOf<One, Call extends Link<One>>(
  calls: readonly Call[],
  roleOf: (one: One) => AppRole | undefined,
): Bundle<One, Call>[] {
  const ofApp = calls.filter(({ from }) => roleOf(from) !== 'telemetry');
  const scrapes = calls.filter(({ from, to }) => roleOf(from) === 'telemetry' && roleOf(to) !== 'telemetry');
  const hubs = new Set([...ofApp.map(({ to }) => to), ...scrapes.map(({ from }) => from)]);
  return [...hubs].flatMap((hub): Bundle<One, Call>[] => {
    const role = roleOf(hub);
    const inward = ofApp.filter(({ to }) => to === hub);
    const outward = scrapes.filter(({ from }) => from === hub);
    const callers = [...new Set(inward.map(({ from }) => from))];
    const callees = [...new Set(outward.map(({ to }) => to))];
    const least = LEAST[role ?? 'app'] ?? Infinity;
    const isCalled = callers.length >= least;
    return [
      ...(isCalled ? [{ hub, way: 'in', others: callers, calls: inward } as const] : []),
      ...(callees.length >= (isCalled ? 1 : least)
        ? [{ hub, way: 'out', others: callees, calls: outward } as const]
        : []),
    ];
  });
}
