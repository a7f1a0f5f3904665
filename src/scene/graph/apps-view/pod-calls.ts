import { POD_CALLS, podCallsOf } from '../../../model/apps/pod-calls.ts';
import type { Call } from './calls.ts';
import { placeholderPort, type Unit } from './units.ts';

/** Without a Service, a line ends at the card itself. */
export function podCallsAmong(own: readonly Unit[]): Call[] {
  const workloads = own.flatMap(({ app, object }) => (app ? object : []));
  return own.flatMap((from) =>
    podCallsOf(from.object, workloads).map((callee): Call => {
      const to = own.find(({ object }) => object === callee) as Unit;
      const inferred = {
        service: '',
        exists: true,
        host: callee.metadata.name,
        source: { text: POD_CALLS, in: 'annotation' },
      } as const;
      return { from, to, port: placeholderPort(to.id, callee.metadata), inferred, isDoubtful: false, isRefused: false };
    }),
  );
}
