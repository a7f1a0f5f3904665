import type { ReactNode } from 'react';
import type { Service } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { idleCallsOf, knownOf, switchedOff, workloadsIn } from '../../../model/apps/app-map.ts';
import {
  callId,
  type InferredCall,
  inferCalls,
  isCallMade,
  MOST_WITH_CALLS,
  portOfCall,
} from '../../../model/apps/calls.ts';
import type { UsersView } from '../../../model/cluster.ts';
import { isSystemKey, splitKey } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { useSession } from '../../session/context.ts';
import { followCalls, switchCall } from '../../session/users.ts';
import { Section } from '../panel/parts.tsx';
import { CALLS } from './calls-text.ts';
import styles from './requests.module.css';
import { TEXT } from './text.ts';

const MOST_LISTED = 100;

interface CallOfApp {
  readonly from: string;
  readonly call: InferredCall;
}

function callsIn(state: ClusterState): CallOfApp[] {
  const store = storeOf(state);
  const keys = [...WORKLOAD_KINDS, 'Pod'].flatMap((kind) => state.keysOfKind(kind));
  return keys.flatMap((from) => {
    const object = state.object(from);
    if (object === undefined || isSystemKey(from) || WORKLOAD_KINDS.includes(controllerOf(object)?.kind ?? ''))
      return [];
    return inferCalls(store, object).map((call) => ({ from, call }));
  });
}

function idleSwitchesIn(state: ClusterState): Record<string, false> {
  const store = storeOf(state);
  return switchedOff(idleCallsOf(store, knownOf(store, workloadsIn(store))));
}

/** The switch that lets requests continue along the inferred calls, and how each call fares. */
export function CallsSection({ users }: { readonly users: UsersView }): ReactNode {
  const session = useSession();
  const calls = callsIn(session.mirror);
  const { followsCalls = false, perSecond = 1 } = users.spec;
  const isTooFast = perSecond > MOST_WITH_CALLS;
  if (calls.length === 0 && !followsCalls) return null;
  return (
    <Section title={CALLS.title}>
      <label className={styles.asking}>
        <input
          type="checkbox"
          checked={followsCalls}
          disabled={isTooFast}
          onChange={(event) => followCalls(session, event.target.checked, idleSwitchesIn(session.mirror))}
        />
        {CALLS.follow}
      </label>
      <p className={styles.field}>
        {CALLS.assumption} {isTooFast && CALLS.tooFast(MOST_WITH_CALLS)}
      </p>
      {followsCalls && (
        <table className={styles.table}>
          <thead>
            <tr>
              <th scope="col">{CALLS.call}</th>
              <th scope="col">{TEXT.share}</th>
            </tr>
          </thead>
          <tbody>
            {calls.slice(0, MOST_LISTED).map(({ from, call }) => (
              <CallRow key={callId(from, call.service)} from={from} call={call} users={users} />
            ))}
          </tbody>
        </table>
      )}
      {followsCalls && calls.length > MOST_LISTED && <p>{CALLS.more(calls.length - MOST_LISTED)}</p>}
    </Section>
  );
}

function CallRow({ from, call, users }: CallOfApp & { readonly users: UsersView }): ReactNode {
  const session = useSession();
  const tally = users.calls?.find((one) => one.from === from && one.to === call.service);
  const isSupported = portOfCall(call, session.mirror.object<Service>(call.service)) !== undefined;
  const isOn = isSupported && (tally !== undefined || isCallMade(users.spec, from, call));
  const why = !isSupported ? CALLS.unsupported : !isOn && !call.exists && CALLS.missing;
  const note = tally?.failure ? TEXT.failure(tally.failure) : why;
  const unseen = isOn ? CALLS.unseen : CALLS.off;
  return (
    <tr>
      <td>
        <label title={call.source.text}>
          <input
            type="checkbox"
            checked={isOn}
            disabled={!isSupported}
            onChange={(event) => switchCall(session, callId(from, call.service), event.target.checked)}
          />{' '}
          {CALLS.between(splitKey(from).name, splitKey(call.service).name)}
        </label>
        {note && <p className={styles.field}>{note}</p>}
      </td>
      <td data-bad={tally?.lately.failed ? '' : undefined}>
        {tally === undefined ? unseen : `${tally.made - tally.failed} / ${tally.made}`}
      </td>
    </tr>
  );
}
