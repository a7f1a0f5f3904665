import type { Call } from '../../../api/client/messages.ts';
import { patching } from '../../../api/client/writes.ts';

/** A strategic merge patch of something in the core group, for example of `nodes/a/status`. */
export const patch = (path: string, body: object): Call => patching(`/api/v1/${path}`, body);
