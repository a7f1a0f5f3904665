import type { Service } from '../../model/api/generated/types.ts';
import { POD_CALLS, podCallsOf } from '../../model/pod-calls.ts';
import type { Call } from './calls.ts';
import type { Unit } from './units.ts';

/** Without a Service, a line ends at the card itself. */
export function podCallsAmong(own: readonly Unit[]): Call[] {
  const workloads = own.flatMap(({ app, object }) => (app ? object : []));
  return own.flatMap((from) =>
    podCallsOf(from.object, workloads).map((callee): Call => {
      const to = own.find(({ object }) => object === callee) as Unit;
      const { name, namespace } = callee.metadata;
      const service: Service = { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec: {} };
      const inferred = {
        service: '',
        exists: true,
        host: name,
        source: { text: POD_CALLS, in: 'annotation' },
      } as const;
      return { from, to, port: { id: to.id, key: to.id, service }, inferred, isDoubtful: false, isRefused: false };
    }),
  );
}
