/** The flags with which a command is told who calls whom and what a workload is, where the manifests cannot be annotated. */
import type { Replay } from '../export/replay.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import { ENTRANCE, workloadsIn } from '../model/apps/app-map.ts';
import { DECLARED_ROLES, declaredRoleOf, ROLE, roleOf, unknownRoleOf } from '../model/apps/app-roles.ts';
import { annotationsFor, type CallEdits, type Caller, callersIn, usersIn, withEdit } from '../model/apps/edit-calls.ts';
import { possibleCallsOf } from '../model/apps/possible-calls.ts';
import { dataPlaceOf } from '../model/apps/workload-data.ts';
import { isSystemKey, keyOf, splitKey } from '../model/objects/keys.ts';
import { type ObjectStore, storeOf } from '../model/objects/object-store.ts';
import { annotating } from '../model/protocol/annotating.ts';
import { PictureError } from './picture-error.ts';

export interface Corrections {
  readonly entrance?: readonly string[];
  /** Each as `FROM=TO`, with commas between several of either. */
  readonly call?: readonly string[];
  readonly 'hide-call'?: readonly string[];
  /** Each as `WORKLOAD=ROLE`, with commas between several workloads. */
  readonly role?: readonly string[];
}

/** `web`, `shop/web`, or the end of a name, as the pictures shorten it. */
function oneOf(keys: readonly string[], written: string, flag: string, what: string): string {
  const found = ['/', '-']
    .map((before) => keys.filter((key) => key.endsWith(before + written)))
    .find(({ length }) => length > 0);
  if (found?.length === 1) return found[0] as string;
  const names = (found ?? keys).map(splitKey).map(({ namespace, name }) => `${namespace}/${name}`);
  throw new PictureError(`--${flag} ${written} does not name one ${what}. Choose from: ${names.join(', ') || 'none'}.`);
}

const servicesIn = ({ state }: Replay): string[] => state.keysOfKind('Service').filter((key) => !isSystemKey(key));

export const entranceNamed = (replay: Replay, written: string): string =>
  oneOf(servicesIn(replay), written, 'entrance', 'Service');

const STEP_MS = 1_000;

export async function correct(replay: Replay, given: Corrections): Promise<void> {
  const store = storeOf(replay.state);
  const entrances = given.entrance?.map((name) => entranceNamed(replay, name));
  const former = entrances ? usersIn(store, {}).calls.map(({ target }) => target) : [];
  let edits: CallEdits = Object.fromEntries(
    [...former, ...(entrances ?? [])].map((key) => [key, { [ENTRANCE]: String(entrances?.includes(key)) }]),
  );
  for (const [key, role] of rolesIn(store, given.role ?? [])) edits = withEdit(edits, key, { [ROLE]: role });
  for (const flag of ['call', 'hide-call'] as const)
    for (const [from, to] of (given[flag] ?? []).flatMap((one) => pairsIn(one, flag))) {
      const callers = callersIn(store, edits);
      const key = oneOf(
        callers.map((one) => one.key),
        from,
        flag,
        'workload',
      );
      const { workload, calls, others } = callers.find((one) => one.key === key) as Caller;
      // A call may lead to a Service that does not exist.
      const named = [
        ...servicesIn(replay),
        ...possibleCallsOf(store, workload).map(({ service }) => service),
        ...calls.flatMap(({ target }) => (target.includes('/') ? target : [])),
      ];
      // A workload is meant only if no Service is.
      const known = new Set([...named, ...(named.some((one) => one.endsWith(to)) ? [] : others)]);
      const target = /^[\w-]+(\.[\w-]+)+(:\d+)?$/.test(to) ? to : oneOf([...known], to, flag, 'Service');
      edits = withEdit(edits, key, annotationsFor(store, workload, target, flag === 'call'));
    }
  const outcomes = Object.entries(edits).map(([key, annotations]) => replay.input(annotating(key, annotations)));
  let isDone = outcomes.length === 0;
  const all = Promise.all(outcomes).finally(() => {
    isDone = true;
  });
  while (!isDone) await replay.pass(replay.state.now + STEP_MS);
  const { error } = (await all).find((one) => one.error) ?? {};
  if (error) throw new PictureError(`The annotations cannot be changed: ${error.message}`);
}

/** By the keys of their workloads. Throws for an unknown role, also in an annotation that no flag replaces. */
function rolesIn(store: ObjectStore, flags: readonly string[]): Map<string, string> {
  const workloads = new Map(
    workloadsIn(store).map((one) => [keyOf(one.kind, one.metadata.namespace, one.metadata.name), one]),
  );
  const choices = `Choose from: ${DECLARED_ROLES.join(', ')}.`;
  const roles = new Map<string, string>();
  let ofRest: string | undefined;
  for (const written of flags) {
    const [, names, role] = /^([^=]+)=([^=]+)$/.exec(written) ?? [];
    if (!names || !role)
      throw new PictureError(`--role has to be WORKLOAD=ROLE, such as api=stateless, not ${written}.`);
    if (!DECLARED_ROLES.some((one) => one === role))
      throw new PictureError(`--role ${written} does not name a role. ${choices}`);
    if (names === '*') ofRest = role;
    else for (const name of names.split(',')) roles.set(oneOf([...workloads.keys()], name, 'role', 'workload'), role);
  }
  for (const [key, workload] of workloads) {
    const value = unknownRoleOf(workload);
    if (value !== undefined && !roles.has(key))
      throw new PictureError(`The annotation ${ROLE} of ${key} is "${value}", which is not a role. ${choices}`);
    if (ofRest && !roles.has(key) && isUndescribed(store, workload)) roles.set(key, ofRest);
  }
  return roles;
}

/** `*` never overrules an annotation, a well-known server other than a web server, or a volume that outlives its pod. */
const isUndescribed = (store: ObjectStore, workload: KubernetesObject): boolean =>
  !workload.kind.endsWith('Job') &&
  !declaredRoleOf(workload) &&
  (roleOf(workload) ?? 'front') === 'front' &&
  (dataPlaceOf(store, workload)?.place ?? 'scratch') === 'scratch';

function pairsIn(written: string, flag: string): (readonly [from: string, to: string])[] {
  const [, callers, callees] = /^([^=]+)=([^=]+)$/.exec(written) ?? [];
  if (!callers || !callees) throw new PictureError(`--${flag} has to be FROM=TO, such as web=api, not ${written}.`);
  return callers.split(',').flatMap((from) => callees.split(',').map((to) => [from, to] as const));
}
