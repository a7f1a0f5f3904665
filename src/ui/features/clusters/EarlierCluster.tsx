import { type ReactNode, useEffect } from 'react';
import { Button } from '../../kit/Button.tsx';
import { Notice } from '../../kit/Notice.tsx';
import { useSession } from '../../session/context.ts';
import { keeperOf } from '../runs/keep.ts';
import { openListed } from '../runs/open-stored.ts';
import { mayOfferEarlier } from '../runs/reload.ts';
import styles from './clusters.module.css';
import { factsOf, nameOf, whenOf } from './describe.ts';
import { TEXT } from './text.ts';
import { toOffer } from './to-offer.ts';
import { useClusters } from './use-clusters.ts';

const close = (): void => mayOfferEarlier.setState(false, true);

/** Offers the cluster that was used last, until the reader begins to work in this one. Somebody else may have left it. */
export default function EarlierCluster({ isCard }: { readonly isCard: boolean }): ReactNode {
  const session = useSession();
  const [clusters] = useClusters();
  const last = clusters && toOffer(clusters.filter(({ id }) => id !== keeperOf(session).shownId));
  const hasNone = clusters !== undefined && last === undefined;
  useEffect(() => {
    if (hasNone) close();
    return session.source.subscribe(({ type }) => (type === 'changed' || type === 'replacing') && close());
  }, [session, hasNone]);
  if (last === undefined) return null;
  const acts = (
    <>
      <Button small={!isCard} look="primary" onClick={() => void openListed(session, last)}>
        {TEXT.open}
      </Button>
      <Button small={!isCard} look="plain" onClick={() => session.view.setState({ dialog: 'clusters' })}>
        {TEXT.showAll}
      </Button>
    </>
  );
  if (!isCard)
    return (
      <Notice icon="history" kind="offer" label={TEXT.title} acts={acts} onClose={close}>
        {TEXT.offer(nameOf(last), whenOf(last))}
      </Notice>
    );
  return (
    <div className={styles.veil}>
      <section className={styles.card} aria-label={TEXT.title}>
        <h2>{TEXT.goOn}</h2>
        <div className={styles.about}>
          <b>{nameOf(last)}</b>
          <span className={styles.facts}>
            {[whenOf(last), ...factsOf(last)].map((fact) => (
              <span key={fact}>{fact}</span>
            ))}
          </span>
        </div>
        <div className={styles.acts}>{acts}</div>
        <Button className={styles.close} small look="plain" icon="close" label={TEXT.close} onClick={close} />
      </section>
    </div>
  );
}
