import english from '../../languages/en/share.json';
import type { ClusterOptions } from '../../model/state/options.ts';
import { catalogue } from '../../words/catalogue.ts';
import { perSession } from './per-session.ts';

export const SHARE = catalogue('share', english);

/** While it is live, a class receives whatever this page opens. */
export const sharing = perSession(() => ({ isLive: false }));

/** Asks before the copy of a real cluster leaves the page. Any other run may be shared without a question. */
export const mayShare = ({ options }: { readonly options: ClusterOptions }): boolean =>
  options.copy === undefined || confirm(SHARE.shareCopy);
