import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { ToolHeader } from '../../kit/ToolHeader.tsx';
import { wantedAddress } from '../../session/browser.ts';
import { useSession } from '../../session/context.ts';
import { Addresses } from './Addresses.tsx';
import { Answered, Failed, StatusLine } from './Answered.tsx';
import styles from './Browser.module.css';
import { browse, browserStore, goBack, reload } from './browse.ts';
import { TEXT } from './text.ts';

/** Shows what an address of the laptop or the cluster answers, and which pod that was. */
export function Browser(): ReactNode {
  const session = useSession();
  const { answer, served, isLoading } = useStore(browserStore(session));
  const wanted = useStore(wantedAddress(session), ({ address }) => address);
  useEffect(() => {
    if (wanted === undefined || wantedAddress(session).getState().address === undefined) return;
    wantedAddress(session).setState({ address: undefined });
    void browse(session, wanted);
  }, [session, wanted]);
  return (
    <div className={styles.browser}>
      <ToolHeader needs={180}>
        <AddressBar />
      </ToolHeader>
      <div className={styles.answer} aria-busy={isLoading}>
        {answer?.page && <Answered page={answer.page} served={served} />}
        <div aria-live="polite" className={answer?.page ? undefined : styles.start}>
          {answer?.page && <StatusLine answer={answer} page={answer.page} />}
          {answer && !answer.page && <Failed answer={answer} />}
          {!answer?.page && <Addresses failed={answer?.address} />}
        </div>
      </div>
    </div>
  );
}

function AddressBar(): ReactNode {
  const session = useSession();
  const { address, earlier } = useStore(browserStore(session));
  const [edited, setEdited] = useState<{ readonly from: string; readonly text: string }>();
  const typed = edited?.from === address ? edited.text : undefined;
  const isNew = typed !== undefined || address === '';
  return (
    <form
      className={styles.bar}
      onSubmit={(event) => {
        event.preventDefault();
        setEdited(undefined);
        void (typed === undefined ? reload(session) : browse(session, typed));
      }}
    >
      <Button
        small
        look="plain"
        icon="arrowLeft"
        label={TEXT.back}
        disabled={earlier.length === 0}
        onClick={() => void goBack(session)}
      />
      <input
        aria-label={TEXT.address}
        placeholder="localhost:8080"
        value={typed ?? address.replace(/^http:\/\//, '').replace(/^([^/]*)\/$/, '$1')}
        onChange={({ target }) => setEdited({ from: address, text: target.value })}
        inputMode="url"
        autoCapitalize="off"
        autoComplete="off"
        spellCheck={false}
      />
      <Button
        small
        look="plain"
        type="submit"
        icon={isNew ? 'arrowRight' : 'reload'}
        label={isNew ? TEXT.open : TEXT.reload}
      />
    </form>
  );
}
