import { type ReactNode, useMemo } from 'react';
import { keyOf, splitKey } from '../../../model/objects/keys.ts';
import { compareKinds } from '../../../model/objects/kinds.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { type Relation, relations } from '../../../model/objects/relations.ts';
import { useSession } from '../../session/context.ts';
import { useSlowMirror } from '../../session/use-slow.ts';
import styles from '../panel/parts.module.css';
import { ObjectLink, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';

/** What an object uses and what uses it, whether it exists or not. */
export function RelatedObjects({ objectKey }: { readonly objectKey: string }): ReactNode {
  const { mirror } = useSession();
  const revision = useSlowMirror('revision', () =>
    // Finding them visits every object, which among thousands is done only when this one's spec has changed.
    mirror.isCrowded ? `${mirror.epoch} ${mirror.object(objectKey)?.metadata.generation}` : mirror.etcdRevision,
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: the mirror changes in place, and the revision stands for it.
  const { uses, usedBy } = useMemo(
    () => relations(storeOf(mirror), mirror.kinds(), splitKey(objectKey)),
    [mirror, objectKey, revision],
  );
  return (
    <>
      <RelationList title={TEXT.related.uses} all={uses} />
      <RelationList title={TEXT.related.usedBy} all={usedBy} />
    </>
  );
}

const MOST_OF_A_KIND = 5;

function RelationList({ title, all }: { readonly title: string; readonly all: readonly Relation[] }): ReactNode {
  if (all.length === 0) return null;
  const kinds = [...new Set(all.map(({ ref }) => ref.kind))].sort(compareKinds);
  const shown = kinds.flatMap((kind) =>
    all.filter(({ ref }) => ref.kind === kind).filter(({ exists }, i) => i < MOST_OF_A_KIND || !exists),
  );
  return (
    <Section title={title}>
      <ul className={styles.list}>
        {shown.map(({ ref, field, exists, isOptional }) => {
          const key = keyOf(ref.kind, ref.namespace, ref.name);
          const absence = isOptional ? TEXT.related.optional : TEXT.related.missing;
          return (
            <li key={`${key} ${field}`}>
              {ref.kind} <ObjectLink of={key} /> <span className={styles.none}>{exists ? field : absence}</span>
            </li>
          );
        })}
        {shown.length < all.length && <li className={styles.none}>{TEXT.more(all.length - shown.length)}</li>}
      </ul>
    </Section>
  );
}
