import type { Call } from '../../../api/client/messages.ts';

/** A strategic merge patch of something in the core group, for example of `nodes/a/status`. */
export const patch = (path: string, body: object): Call => ({
  method: 'PATCH',
  path: `/api/v1/${path}`,
  contentType: 'application/strategic-merge-patch+json',
  body,
});
