import type { RunningComponent } from '../../../model/cluster.ts';
import { durationText } from '../../../words/duration.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { showTool } from '../../session/dock.ts';
import { spaced, whenText } from '../panel/numbers.ts';
import { Facts, Note, ObjectLink, Section, Sure } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import styles from './component.module.css';

export function KubeProxy({ process }: { readonly process: RunningComponent<'kube-proxy'> }) {
  const session = useSession();
  const { mode, services, endpoints, waiting, lagMs, lastSync } = process.view;
  return (
    <>
      <Section title={TEXT.rules}>
        <Facts
          rows={[
            [TEXT.mode, mode],
            [TEXT.services, spaced(services)],
            [TEXT.endpoints, spaced(endpoints)],
            [TEXT.lag, lagMs > 0 || waiting.length > 0 ? durationText(lagMs) : <Sure key="" is yes={TEXT.inSync} />],
            waiting.length > 0 && [
              TEXT.waitingServices,
              waiting.map((name) => (
                <div key={name}>
                  <ObjectLink of={`Service/${name}`}>{name}</ObjectLink>
                </div>
              )),
            ],
          ]}
        />
        <Note icon="info">{TEXT.proxyNote}</Note>
        <Button small className={styles.more} onClick={() => showTool(session, 'rules')}>
          {TEXT.showRules}
        </Button>
      </Section>
      {lastSync && (
        <Section title={TEXT.lastRuleSync}>
          <Note>
            {whenText(lastSync.at, TEXT.beforeStart)}:{' '}
            {lastSync.full ? TEXT.fullSync : TEXT.partialSync(lastSync.services)}
          </Note>
          {lastSync.added.length + lastSync.removed.length === 0 ? (
            <Note>{TEXT.noRuleChange}</Note>
          ) : (
            // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard.
            <section className={styles.diff} tabIndex={0} aria-label={TEXT.changedRules}>
              {lastSync.removed.map((line) => (
                <Line key={`- ${line}`} sign="−" label={TEXT.removed} line={line} className={styles.removed} />
              ))}
              {lastSync.added.map((line) => (
                <Line key={`+ ${line}`} sign="+" label={TEXT.added} line={line} className={styles.added} />
              ))}
            </section>
          )}
        </Section>
      )}
    </>
  );
}

function Line({ sign, label, line, className }: { sign: string; label: string; line: string; className?: string }) {
  return (
    <span className={`${styles.ruleLine} ${className}`}>
      <span aria-hidden="true">{sign} </span>
      <span className="visually-hidden">{label}: </span>
      {line}
    </span>
  );
}
