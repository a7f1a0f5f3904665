import { splitKey } from '../../../model/objects/keys.ts';
import { compareKinds } from '../../../model/objects/kinds.ts';
import { useKeysOfKind } from '../../session/selectors.ts';
import { useSlowMirror } from '../../session/use-slow.ts';
import { Folded, Head, Lead, ObjectLink, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import styles from './panels.module.css';

/** Nothing is selected: what there is to select, objects that the diagram does not draw included. */
export function Overview() {
  const kinds = useSlowMirror('now', (mirror) => mirror.kinds().join(' '))
    .split(' ')
    .filter((kind) => kind !== '');
  return (
    <>
      <Head kicker="" title={TEXT.nothingTitle}>
        <Lead>{TEXT.nothing}</Lead>
        <Lead>{TEXT.nothingFault}</Lead>
      </Head>
      {kinds.length > 0 && (
        <Section title={TEXT.objects}>
          <div className={styles.kinds}>
            {kinds.toSorted(compareKinds).map((kind) => (
              <Kind key={kind} kind={kind} />
            ))}
          </div>
        </Section>
      )}
    </>
  );
}

const MAX_SHOWN = 100;

function Kind({ kind }: { readonly kind: string }) {
  const keys = useKeysOfKind(kind);
  return (
    <Folded title={`${kind} (${keys.length})`}>
      {() => (
        <ul className={styles.plain}>
          {keys.slice(0, MAX_SHOWN).map((key) => (
            <li key={key}>
              <ObjectLink of={key} /> <small>{splitKey(key).namespace}</small>
            </li>
          ))}
          {keys.length > MAX_SHOWN && <li>{TEXT.more(keys.length - MAX_SHOWN)}</li>}
        </ul>
      )}
    </Folded>
  );
}
