import { controllerOf, type KubernetesObject } from '../../../../model/api/object.ts';
import type { BeatFact } from '../../../../words/beat-facts.ts';
import type { Happening } from '../../happenings/happening.ts';
import { distinct } from '../lists.ts';
import type { Thread } from './thread.ts';

const objectOf = ({ object, before }: Happening): KubernetesObject | undefined => object ?? before;
const isByOperator = (one: Happening): boolean => one.by.startsWith('operator:') && objectOf(one) !== undefined;
const nameOf = ({ by }: Happening): string => by.split(':')[1] ?? '';

/** Of its parents an operator writes only the status and its finalizer. */
function changeOfParent({ object, before }: Happening): 'status' | 'held' | 'released' | undefined {
  if (before === undefined) return undefined;
  const [had = 0, has = 0] = [before, object].map((one) => one?.metadata.finalizers?.length);
  if (before.metadata.deletionTimestamp !== undefined && has < had) return 'released';
  if (object === undefined || object.metadata.deletionTimestamp !== before.metadata.deletionTimestamp) return undefined;
  if (has !== had) return has > had ? 'held' : 'released';
  const [was, is] = [before, object].map((one) => JSON.stringify((one as { status?: unknown }).status));
  return was === is ? undefined : 'status';
}

const ofParent = (change: 'status' | 'held' | 'released'): Thread => ({
  takes: (one) => isByOperator(one) && changeOfParent(one) === change,
  fact([first]) {
    const { kind, metadata } = objectOf(first) as KubernetesObject;
    return { say: 'operator-marks', operator: nameOf(first), kind, name: metadata.name, change };
  },
});

/** What people's own controllers write. */
export const OPERATORS: readonly Thread[] = [
  ...(['held', 'status', 'released'] as const).map(ofParent),
  { takes: isByOperator, fact: ofChildren },
];

function didOf({ object, before }: Happening): 'created' | 'changed' | 'deleted' {
  if (before === undefined) return 'created';
  return object === undefined || object.metadata.deletionTimestamp !== undefined ? 'deleted' : 'changed';
}

/** Of several operators or parents, the first is told. */
function ofChildren(all: readonly [Happening, ...Happening[]]): BeatFact | undefined {
  const ownerOf = (one: Happening) => controllerOf(objectOf(one) as KubernetesObject);
  const [first] = all;
  const owner = ownerOf(first);
  if (owner === undefined) return undefined;
  const list = all.filter((one) => one.by === first.by && ownerOf(one)?.uid === owner.uid);
  const [did = 'changed', ...others] = new Set(list.map(didOf));
  return {
    say: 'operator-writes',
    operator: nameOf(first),
    kind: owner.kind,
    name: owner.name,
    did: others.length === 0 ? did : 'changed',
    children: distinct(list, (one) => `${objectOf(one)?.kind} ${objectOf(one)?.metadata.name}`),
  };
}
