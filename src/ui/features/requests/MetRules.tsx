import { useState } from 'react';
import type { Match } from '../../../model/cluster.ts';
import { say } from '../../../words/index.ts';
import styles from './Followed.module.css';
import { TEXT } from './text.ts';

/** Rules that only lead on to others: they are there for who wants to read all. */
const LEADING: ReadonlySet<Match['rule']['fact']['say']> = new Set(['rule-leads', 'rule-mark', 'rule-accepts']);

/** The rules that a packet met on one machine, chain by chain: in plain words, and on request with their text. */
export function MetRules({ matches }: { readonly matches: readonly Match[] }) {
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll
    ? matches
    : matches.filter(({ rule }) => !LEADING.has(rule.fact.say) || rule.chain.startsWith('KUBE-EXT-'));
  const chains = [...new Set(shown.map(({ rule }) => rule.chain))];
  return (
    <>
      <h4>{TEXT.decide}</h4>
      <ol className={showsAll ? styles.texts : styles.chains}>
        {chains.map((chain) => (
          <li key={chain}>
            <code className={styles.chain} title={chain}>
              {chain}
            </code>
            {shown
              .filter(({ rule }) => rule.chain === chain)
              .map((match) => (
                <p key={match.rule.text} data-missed={match.missed} data-says={match.rule.fact.say}>
                  {meaningOf(match)}
                  {showsAll && <code>{match.rule.text}</code>}
                </p>
              ))}
          </li>
        ))}
      </ol>
      <button type="button" className={styles.all} onClick={() => setShowsAll(!showsAll)}>
        {showsAll ? TEXT.fewRules : TEXT.allRules(matches.length)}
      </button>
    </>
  );
}

function meaningOf({ rule: { fact }, drawn, below, missed }: Match): string {
  if (drawn === undefined || below === undefined) return say(fact);
  return missed && fact.say === 'rule-picks'
    ? TEXT.missed(fact.endpoint, drawn, below)
    : `${say(fact)} ${TEXT.drawn(drawn, below)}`;
}
