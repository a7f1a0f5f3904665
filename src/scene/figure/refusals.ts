/** Pods that a Deployment wants, and that the API server does not admit. */
import type { App } from '../kit/apps.ts';
import { refusedOf } from '../kit/sheet/quota-use.ts';
import { WORDS } from './text.ts';

/** By the words of the API server's answer. */
const REFUSERS = {
  quota: /(exceeded|failed) quota/,
  security: /violates PodSecurity/,
  policy: /ValidatingAdmissionPolicy|policy .* denied request/,
  webhook: /webhook/,
  limits: /usage per (Container|Pod)/,
  other: /^/,
};

/** How many there are and who refuses them, from long to short. Undefined if there are none. */
export function refusalOf(app: App): readonly [long: string, short: string] | undefined {
  for (const [by, message] of Object.entries(REFUSERS)) {
    const count = refusedOf(app, message);
    if (count > 0) return [WORDS.refused(count, by), WORDS.refused(count, 'other')];
  }
  return undefined;
}
