import type { ReactNode } from 'react';
import type { FollowedRequest } from '../../../model/cluster.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { Icon } from '../../kit/icons.tsx';
import { CALLS } from './calls-text.ts';
import styles from './requests.module.css';
import { TEXT } from './text.ts';

interface ChainProps {
  readonly request: FollowedRequest;
  follow(call: FollowedRequest): void;
}

/** The calls that a request has led to, as a tree with the failed ones first. */
export function CallChain(props: ChainProps): ReactNode {
  if (props.request.calls === undefined) return null;
  return (
    <section aria-label={CALLS.made} className={styles.chain}>
      <h4>{CALLS.made}</h4>
      <Calls {...props} />
      <p className={styles.field}>{CALLS.assumed}</p>
    </section>
  );
}

const isAnswered = ({ end }: FollowedRequest): boolean => end === 'answered';

function Calls({ request: { calls = [] }, follow }: ChainProps): ReactNode {
  if (calls.length === 0) return null;
  const sorted = calls.toSorted((a, b) => Number(isAnswered(a.request)) - Number(isAnswered(b.request)));
  return (
    <ul>
      {sorted.map(({ from, to, request }) => (
        <li key={request.id}>
          <button type="button" data-bad={isAnswered(request) ? undefined : ''} onClick={() => follow(request)}>
            <Icon name={isAnswered(request) ? 'check' : 'cross'} size={14} />{' '}
            {CALLS.between(splitKey(from).name, splitKey(to).name)}
            <span className="visually-hidden">: {isAnswered(request) ? CALLS.answered : CALLS.failed}</span>
          </button>{' '}
          {request.failure && request.failure.because !== 'call-failed' && TEXT.failure(request.failure)}
          <Calls request={request} follow={follow} />
        </li>
      ))}
    </ul>
  );
}
