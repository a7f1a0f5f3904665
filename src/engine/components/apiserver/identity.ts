import type { Pod } from '../../../model/api/generated/types.ts';
import { hexText, nameBase, randomSuffix, SUFFIX_LENGTH } from '../../../model/api/names.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { extended, joined } from '../../api/share.ts';
import { chooseUnique } from '../../kernel/choices.ts';
import type { Env } from '../../kernel/types.ts';

/** The object with its final UID, and with a name if it only brought a `generateName`. */
export function withIdentity(object: KubernetesObject, env: Env): KubernetesObject {
  const { kind, metadata } = object;
  const name = metadata.name || (metadata.generateName ? generatedName(object, env) : metadata.name);
  // There are too many Events to keep a record of, and nobody types the UID of one.
  const uid =
    kind === 'Event' || metadata.uid === undefined
      ? metadata.uid
      : chooseUnique(env, joined('uid ', kind, '/', metadata.namespace ?? '', '/', `${name}`), metadata.uid, () =>
          newUid(env),
        );
  if (name === metadata.name && uid === metadata.uid) return object;
  return extended(object, { metadata: extended(metadata, { name, uid }) });
}

/** Source: staging/src/k8s.io/apiserver/pkg/storage/names/generate.go */
function generatedName(object: KubernetesObject, env: Env): string {
  const { namespace = '', generateName = '' } = object.metadata;
  const base = nameBase(generateName);
  const node = object.kind === 'Pod' ? daemonNode(object as Pod) : undefined;
  const key = joined('name ', object.kind, '/', namespace, '/', base, node === undefined ? '' : ` ${node}`);
  const draw = (): string => randomSuffix(SUFFIX_LENGTH, () => env.random());
  return joined(base, chooseUnique(env, key, draw(), draw));
}

/** The pods of a DaemonSet are told apart by their nodes, because the order in which they are created is arbitrary. */
function daemonNode({ spec }: Pod): string | undefined {
  const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required?.nodeSelectorTerms?.[0]?.matchFields?.[0]?.values?.[0];
}

/** A random UUID, version 4. */
export function newUid(env: Pick<Env, 'random'>): string {
  const words = [0, 0x4000, 0x80000000, 0].map((fixed, i) => {
    const word = Math.floor(env.random() * 4_294_967_296);
    return (word & (KEPT[i] as number)) | fixed;
  });
  return hexText(words, true);
}

/** Bits of a UUID's words that are random: the others are its version and its variant. */
const KEPT = [-1, ~0xf000, 0x3fffffff, -1];
