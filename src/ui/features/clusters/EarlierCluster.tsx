import { type ReactNode, useEffect } from 'react';
import { Button } from '../../kit/Button.tsx';
import { Notice } from '../../kit/Notice.tsx';
import { useSession } from '../../session/context.ts';
import { keeperOf } from '../runs/keep.ts';
import { openListed } from '../runs/open-stored.ts';
import { mayOfferEarlier } from '../runs/reload.ts';
import { nameOf, whenOf } from './describe.ts';
import { TEXT } from './text.ts';
import { useClusters } from './use-clusters.ts';

const close = (): void => mayOfferEarlier.setState(false, true);

/** Offers the cluster that was used last, until the reader begins to work in this one. Somebody else may have left it. */
export default function EarlierCluster(): ReactNode {
  const session = useSession();
  const [clusters] = useClusters();
  const last = clusters?.find(
    ({ id, lesson }) => id !== keeperOf(session).shownId && (lesson === undefined || lesson.isUnsolved),
  );
  const hasNone = clusters !== undefined && last === undefined;
  useEffect(() => {
    if (hasNone) close();
    return session.source.subscribe(({ type }) => (type === 'changed' || type === 'replacing') && close());
  }, [session, hasNone]);
  if (last === undefined) return null;
  const acts = (
    <>
      <Button small look="primary" onClick={() => void openListed(session, last)}>
        {TEXT.open}
      </Button>
      <Button small look="plain" onClick={() => session.view.setState({ dialog: 'clusters' })}>
        {TEXT.showAll}
      </Button>
    </>
  );
  return (
    <Notice icon="history" kind="offer" label={TEXT.title} acts={acts} onClose={close}>
      {TEXT.offer(nameOf(last), whenOf(last))}
    </Notice>
  );
}
