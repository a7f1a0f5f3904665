import type { Mirror } from '../../mirror/mirror.ts';
import { keyOf } from '../../model/objects/keys.ts';
import { awaitedCode, operatorsIn } from '../../model/operators.ts';
import type { AppFact, AppLine } from './line.ts';

/** What people's own controllers are stuck on. The errors of code that has been replaced are no longer news. */
export const operatorLines = (mirror: Mirror): AppLine[] =>
  operatorsIn(mirror).flatMap(({ view }): AppLine[] => {
    const { name, namespace, pod, account, problems } = view;
    const to = keyOf('Pod', namespace, pod);
    if (awaitedCode(mirror, view) !== undefined) {
      const brief: AppFact = { say: 'operator-stuck', name, cause: 'outdated' };
      return [{ of: pod, to, state: 'waits', brief, why: { say: 'operator-outdated' } }];
    }
    return problems.map(({ cause, text, line, denied }, i) => ({
      of: `${pod} ${i}`,
      to,
      state: 'fails',
      brief: { say: 'operator-stuck', name, cause },
      why: denied ? { say: 'operator-denied', account, ...denied } : { say: 'operator-logs', text, line },
    }));
  });
