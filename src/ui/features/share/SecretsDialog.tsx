import { type ReactNode, useState } from 'react';
import { type Changes, needsChoice } from '../../../model/runs/sharing.ts';
import { listed } from '../../../words/lists.ts';
import { translatedSubject } from '../../../words/output.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { nameOf, SECRETS as TEXT } from '../../session/private-values.ts';
import type { ShareQuestion } from '../../session/sharing.ts';
import styles from './SecretsDialog.module.css';

const MOST_CHANGES = 5;

/** Names the Secrets and logins of a run that is about to leave the page, and offers to include their values. */
export default function SecretsDialog({ about, isForClass, answer }: ShareQuestion): ReactNode {
  const [isIncluded, setIncluded] = useState(false);
  const { replaced, others, inArchives, renamed, changes } = about;
  // A Secret with some of its values in an archive must not be listed as safe.
  const named = replaced.filter(({ is, name }) => isIncluded || is !== 'secret' || !inArchives.includes(name));
  const withStandIns = replaced.length === 0 ? TEXT.share : TEXT.shareStandIns;
  const title = needsChoice(about) ? TEXT.title : TEXT.titleOfChanges;
  return (
    <Dialog title={title} closeLabel={TEXT.close} className={styles.dialog} onClose={() => answer(undefined)}>
      <form
        className={form.form}
        onSubmit={(event) => {
          event.preventDefault();
          answer(isIncluded ? 'included' : 'stand-ins');
        }}
      >
        {named.length > 0 && (
          <section>
            <p>{isIncluded ? TEXT.included : TEXT.replaced}</p>
            <ul className={styles.names}>
              {named.map(nameOf).map((name) => (
                <li key={name}>{name}</li>
              ))}
            </ul>
          </section>
        )}
        {inArchives.length > 0 && <p className={styles.warning}>{TEXT.inArchives(listed(inArchives))}</p>}
        {!isIncluded && others.length > 0 && <Lines heading={TEXT.others} lines={others} />}
        {!isIncluded && renamed && (
          <p className={form.note}>{TEXT.renamed(listed([...new Set(renamed.map(({ name }) => name))]))}</p>
        )}
        {!isIncluded && changes !== undefined && <Changed changes={changes} />}
        <p className={form.note}>{TEXT.rest}</p>
        {isForClass && <p className={form.note}>{TEXT.forClass}</p>}
        {replaced.length > 0 && (
          <label className={form.check}>
            <input type="checkbox" checked={isIncluded} onChange={({ target }) => setIncluded(target.checked)} />
            {TEXT.include}
          </label>
        )}
        <div className={form.buttons}>
          <Button onClick={() => answer(undefined)}>{TEXT.cancel}</Button>
          <Button look={isIncluded || inArchives.length > 0 ? 'danger' : 'primary'} type="submit">
            {isIncluded ? TEXT.shareIncluded : inArchives.length > 0 ? TEXT.shareArchive : withStandIns}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

function Changed({ changes }: { readonly changes: Changes }): ReactNode {
  const { differences = [], missed = [], served, isUnchecked } = changes;
  if (isUnchecked) return <p className={styles.warning}>{TEXT.unchecked}</p>;
  const lines = [
    ...(served ? [TEXT.served(Math.round(100 * served.was), Math.round(100 * served.is))] : []),
    ...differences.map(({ of, was = '0', is = '0' }) => TEXT.difference(translatedSubject(of), was, is)),
    ...missed.map(({ act }) => TEXT.fails(translatedSubject(act))),
  ];
  return <Lines heading={TEXT.differs} lines={[...new Set(lines)].slice(0, MOST_CHANGES)} isWarning />;
}

interface LinesProps {
  readonly heading: string;
  readonly lines: readonly string[];
  readonly isWarning?: boolean;
}

function Lines({ heading, lines, isWarning }: LinesProps): ReactNode {
  return (
    <section>
      <p className={isWarning ? styles.warning : undefined}>{heading}</p>
      <ul className={styles.lines}>
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </section>
  );
}
