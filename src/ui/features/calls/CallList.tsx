import { type ReactNode, useMemo } from 'react';
import { API_HOST, apiClientsAmong } from '../../../model/apps/api-clients.ts';
import { ENTRANCE, entrancesIn } from '../../../model/apps/app-map.ts';
import { ADDED_CALLS, HIDDEN_CALLS, listedIn } from '../../../model/apps/calls.ts';
import { annotationsFor, type Caller, callersIn, usersIn } from '../../../model/apps/edit-calls.ts';
import { POD_CALLS } from '../../../model/apps/pod-calls.ts';
import { type ObjectStore, storeOf } from '../../../model/objects/object-store.ts';
import type { Annotations } from '../../../model/protocol/annotating.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { doubtAbout } from '../../../scene/graph/reading/ways-in.ts';
import { Copyable } from '../../kit/Copyable.tsx';
import parts from '../../kit/Form.module.css';
import { CallerRow } from './CallerRow.tsx';
import styles from './Calls.module.css';
import { TEXT } from './text.ts';

interface CallListProps {
  readonly state: ClusterState;
  /** The keys of workloads, or `users`. */
  readonly selected: readonly string[];
  onSelect(keys: readonly string[]): void;
  onAnnotate(key: string, annotations: Annotations): void;
}

/** The calls of users and of every workload, and the annotations that keep the reader's corrections. */
export function CallList({ state, selected, onSelect, onAnnotate }: CallListProps): ReactNode {
  const store = useMemo(() => storeOf(state), [state]);
  const callers = useMemo(() => callersWithApi(store), [store]);
  const users = useMemo(() => usersWithDoubts(store), [store]);
  const kept = annotationLines(store, callers);
  const hasNamespaces = new Set(callers.map(({ workload }) => workload.metadata.namespace)).size > 1;
  const toggle = (key: string): void => onSelect(selected.includes(key) ? [] : [key]);
  return (
    <section className={styles.editor} aria-label={TEXT.title}>
      <h3>{TEXT.title}</h3>
      <p className={parts.note}>{TEXT.about}</p>
      <ul className={parts.list}>
        <CallerRow
          caller={users}
          home={hasNamespaces ? undefined : callers[0]?.workload.metadata.namespace}
          showsNamespace={false}
          isOpen={selected.includes('users')}
          onToggle={() => toggle('users')}
          onChange={(target, isMade) => onAnnotate(target, { [ENTRANCE]: String(isMade) })}
        />
        {callers.map((caller) => (
          <CallerRow
            key={caller.key}
            caller={caller}
            showsNamespace={hasNamespaces}
            isOpen={selected.includes(caller.key)}
            onToggle={() => toggle(caller.key)}
            onChange={(target, isMade) =>
              onAnnotate(caller.key, annotationsFor(store, caller.workload, target, isMade))
            }
          />
        ))}
      </ul>
      {kept.length > 0 && (
        <div className={styles.kept}>
          <p className={parts.note}>{TEXT.keep}</p>
          <Copyable text={kept.join('\n')} label={TEXT.copy} />
        </div>
      )}
    </section>
  );
}

function callersWithApi(store: ObjectStore): Caller[] {
  const callers = callersIn(store, {});
  const clients = apiClientsAmong(
    store,
    callers.map(({ workload }) => workload),
  );
  return callers.map((caller) => {
    const client = clients.find(({ workload }) => workload === caller.workload);
    const toApi = client ? [{ target: API_HOST, evidence: `RBAC: ServiceAccount ${client.account}` }] : [];
    return { ...caller, calls: [...caller.calls, ...toApi] };
  });
}

function usersWithDoubts(store: ObjectStore): Pick<Caller, 'calls' | 'others'> {
  const { calls, others } = usersIn(store, {});
  const doubts = new Map(entrancesIn(store).map((way) => [way.service, doubtAbout(store, way)]));
  return {
    others,
    calls: calls.map((call) => {
      const evidence = doubts.get(call.target);
      return evidence ? { ...call, evidence, isGuess: true } : call;
    }),
  };
}

function annotationLines(store: ObjectStore, callers: readonly Caller[]): string[] {
  const ofUsers = store.list('Service').flatMap(({ metadata }) => {
    const answer = metadata.annotations?.[ENTRANCE];
    return answer ? [`# Service ${metadata.name}`, `${ENTRANCE}: "${answer}"`] : [];
  });
  const ofCallers = callers.flatMap(({ workload }) => {
    const lines = [ADDED_CALLS, POD_CALLS, HIDDEN_CALLS].flatMap((name) =>
      listedIn(workload, name).length > 0 ? `${name}: ${listedIn(workload, name)}` : [],
    );
    return lines.length > 0 ? [`# ${workload.kind} ${workload.metadata.name}`, ...lines] : [];
  });
  return [...ofUsers, ...ofCallers];
}
