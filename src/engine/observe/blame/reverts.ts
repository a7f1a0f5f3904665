/** Repairs that take guilty edits back, and nothing else. The prognosis tries them in a copy of the present. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { groupBy } from '../../../model/lists.ts';
import { pathText } from '../../../model/objects/differing-fields.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { referencesOf } from '../../../model/objects/references.ts';
import { targetOf } from '../../../model/protocol/command-line.ts';
import { type Finding, movesUsers, type Repair } from '../../../model/protocol/diagnosis.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { creating, deleting, inTurn, patching, restarting } from '../diagnosis/repairs.ts';
import type { Edit, Step } from './actions.ts';
import { merged } from './describe.ts';
import { editableOf, patchFor, reversed } from './fields.ts';
import type { Replayable } from './replay.ts';

/** The most promising comes first. `ofRules` are the repairs that the rules have thought of. */
export function repairsFor(
  present: Replayable,
  { subject }: Finding,
  edits: readonly Edit[],
  steps: readonly Step[],
  ofRules: readonly Repair[],
): Repair[] {
  const reverts = revertsOf(
    present,
    edits.filter(({ is }) => is !== 'command'),
  );
  const last = steps.findLast((step) => step.edits[0]?.of === subject)?.edits ?? [];
  // The commands of the rules are easier to read, but a rollback would also undo what was harmless.
  const isWholeWrite = last.length === edits.length && last.every((edit) => edits.includes(edit));
  // Whoever has deleted the workload as well does not want the app back. Otherwise its users stay.
  const isAppRemoved = edits.some(({ is, of }) => is === 'deletion' && WORKLOAD_KINDS.includes(splitKey(of).kind));
  if (ofRules.some(movesUsers)) return isAppRemoved ? [...ofRules, ...reverts] : [...reverts, ...ofRules];
  return isWholeWrite ? [...ofRules.slice(0, 1), ...reverts, ...ofRules.slice(1)] : [...reverts, ...ofRules];
}

/** The second one also restarts the workloads, because a running container keeps the settings that it started with. */
function revertsOf(present: Replayable, edits: readonly Edit[]): Repair[] {
  const objectOf = (key: string): KubernetesObject | undefined => {
    const { kind, namespace, name } = splitKey(key);
    return present.get(kind, namespace, name);
  };
  const reverts = [...groupBy(merged(edits), ({ of }) => of)].flatMap(([key, same]): Repair | [] => {
    const object = objectOf(key);
    const deleted = same.find(({ is }) => is === 'deletion')?.step.object;
    if (object === undefined) return deleted ? creating(editableOf(deleted)) : [];
    if (same.some(({ is }) => is === 'creation')) return deleting(object);
    const patch = patchFor(
      object,
      same.flatMap(({ field }) => (field ? reversed(field) : [])),
    );
    return patch.length > 0 ? patching(object, 'json', patch, plainCommandFor(object, same)) : [];
  });
  if (reverts.length === 0) return [];
  const settings = edits.filter(({ of }) => /^(ConfigMap|Secret)\//.test(of)).map(({ of }) => of);
  const workloads = WORKLOAD_KINDS.flatMap((kind) =>
    settings.length > 0 ? (present.list(kind) as KubernetesObject[]) : [],
  );
  const users = workloads.filter((one) =>
    referencesOf(one).some(({ kind, namespace, name }) => settings.includes(keyOf(kind, namespace, name))),
  );
  const restarts = users.flatMap((one) => restarting(one, present.now));
  return restarts.length === 0 ? [inTurn(reverts)] : [inTurn(reverts), inTurn([...reverts, ...restarts])];
}

/** The command that people use for one image, one variable or the replicas. Everything else needs a patch. */
function plainCommandFor(object: KubernetesObject, [edit, other]: readonly Edit[]): string | undefined {
  const { path = [], from } = edit?.field ?? {};
  const field = other || from === undefined ? '' : pathText(path);
  const target = targetOf(splitKey(keyIn(object)));
  if (field === 'spec.replicas') return sh`kubectl scale ${target} --replicas=${String(from)}`;
  const [, container = '', inside, variable] = IN_CONTAINER.exec(field) ?? [];
  if (inside === 'image') return sh`kubectl set image ${target} ${`${container}=${from}`}`;
  return variable && sh`kubectl set env ${target} -c ${container} ${`${variable}=${from}`}`;
}

const IN_CONTAINER = /^spec\.template\.spec\.containers\[([^\]]+)\]\.(image|env\[([^\]]+)\]\.value)$/;
