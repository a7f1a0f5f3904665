import type { ClusterOptions } from '../../../model/state/options.ts';
import { perSession } from '../../session/per-session.ts';
import { TEXT } from './text.ts';

/** While it is live, a class receives whatever this page opens. */
export const sharing = perSession(() => ({ isLive: false }));

/** Asks before the copy of a real cluster leaves the page. Any other run may be shared without a question. */
export const mayShare = ({ options }: { readonly options: ClusterOptions }): boolean =>
  options.copy === undefined || confirm(TEXT.shareCopy);
