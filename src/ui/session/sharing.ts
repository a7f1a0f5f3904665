import english from '../../languages/en/share.json';
import type { Shareable } from '../../model/runs/sharing.ts';
import type { ClusterOptions } from '../../model/state/options.ts';
import { catalogue } from '../../words/catalogue.ts';
import { createImmerStore } from '../kit/immer-store.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

export const SHARE = catalogue('share', english);

/** While it is live, a class receives whatever this page opens. */
export const sharing = perSession(() => ({ isLive: false }));

/** Asks before the copy of a real cluster leaves the page. Any other run may be shared without a question. */
export const mayShare = ({ options }: { readonly options: ClusterOptions }): boolean =>
  options.copy === undefined || confirm(SHARE.shareCopy);

/** What becomes of the values of Secrets and logins. */
export type SecretsChoice = 'stand-ins' | 'included';

export interface ShareQuestion {
  readonly about: Shareable;
  readonly isForClass: boolean;
  /** Undefined: nothing is to be shared. */
  answer(choice: SecretsChoice | undefined): void;
}

export const shareQuestion = perSession(() => createImmerStore<{ question?: ShareQuestion | undefined }>({}));

export function askAboutSecrets(
  session: Session,
  about: Shareable,
  isForClass = false,
): Promise<SecretsChoice | undefined> {
  const store = shareQuestion(session);
  store.getState().question?.answer(undefined);
  return new Promise((resolve) => {
    const answer = (choice: SecretsChoice | undefined): void => {
      store.setState({ question: undefined });
      resolve(choice);
    };
    store.setState({ question: { about, isForClass, answer } });
  });
}
