import type { Survey } from '../../model/drill/survey.ts';
import type { Namer } from './names.ts';
import { code, listOf, TEXT, when } from './words.ts';

/** What the failurePolicy of an admission webhook means while the workloads that serve it are down. */
export const admissionWithout = ({ standings }: Survey, down: readonly string[], say: Namer): string[] =>
  (['admits', 'bypassed'] as const).flatMap((policy) => {
    const servers = down.filter((key) => standings[key]?.[policy].length);
    const resources = new Set(servers.flatMap((key) => standings[key]?.[policy] ?? []));
    return when(servers.length, () =>
      TEXT.findings[policy]({
        names: say.names(servers, 2),
        count: servers.length,
        resources: listOf([...resources].map(code), 3),
      }),
    );
  });
