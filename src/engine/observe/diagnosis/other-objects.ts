/** Operators that are stuck, and objects that were refused. */
import { keyOf } from '../../../model/objects/keys.ts';
import { awaitedCode } from '../../../model/operators.ts';
import { MANIFEST } from '../../../model/protocol/diagnosis.ts';
import type { OperatorView } from '../../../model/views/operator.ts';
import type { FindingFact } from '../../../words/facts.ts';
import { kindNamed } from '../../api/kinds/index.ts';
import { componentView } from '../component-view.ts';
import { refusedObjects } from '../refused-objects.ts';
import type { Observation } from './cause.ts';
import type { Examination } from './examination.ts';

export const observeOperators = (exam: Examination): Observation[] =>
  [...exam.kernel.processes.keys()]
    .filter((address) => address.startsWith('operator:'))
    .flatMap((address) => {
      const process = componentView(exam.kernel, address);
      return process?.running && process.component === 'operator' ? ofOperator(exam, process.view) : [];
    });

/** The errors of code that has been replaced are no longer news. */
function ofOperator(exam: Examination, view: OperatorView): Observation[] {
  const { name, namespace, pod, account, problems } = view;
  const subject = keyOf('Pod', namespace, pod);
  if (awaitedCode(exam, view) !== undefined) {
    const symptom = { of: subject, fact: { say: 'operator-stuck', name, cause: 'outdated' } } as const;
    return [{ symptom, harm: 'waits', cause: { subject, fact: { say: 'operator-outdated' } } }];
  }
  return problems.map(({ cause, text, line, denied }) => ({
    symptom: { of: subject, fact: { say: 'operator-stuck', name, cause } },
    harm: 'fails',
    cause: {
      subject,
      fact: { say: 'operator-held', name },
      details: [denied ? { say: 'operator-denied', account, ...denied } : { say: 'operator-logs', text, line }],
    },
  }));
}

export function observeRefusals({ kernel }: Examination, dismissedAt: number | undefined): Observation[] {
  const messages = refusedObjects(kernel, dismissedAt);
  const [fact, ...others] = messages.map(factOfRefusal);
  if (fact === undefined) return [];
  const symptom = { of: MANIFEST, fact: { say: 'objects-refused', count: messages.length } } as const;
  const details = [...messages.slice(0, 1).flatMap(hintFor), ...others];
  return [{ symptom, harm: 'waits', cause: { subject: MANIFEST, fact, details } }];
}

/** Kubernetes says that a mount's name was not found, but not where it has looked. */
function hintFor(message: string): FindingFact[] {
  const [, name] = /volumeMounts\[\d+\]\.name: Not found: "([^"]*)"/.exec(message) ?? [];
  return name === undefined
    ? []
    : [{ say: 'mount-unmatched', name, hasClaimTemplates: /^(The )?StatefulSet/.test(message) }];
}

function factOfRefusal(message: string): FindingFact {
  const [, kind = '', version = ''] = /no matches for kind "(\w+)" in version "([^"]+)"/.exec(message) ?? [];
  const known = kindNamed(kind);
  const served = known && [known.group, known.version].filter(Boolean).join('/');
  // Another project may have a kind of the same name, in a group of its own.
  const isBuiltIn = !/\./.test(version.split('/')[0] ?? '') || version.includes('k8s.io/');
  if (served === undefined || served === version || !isBuiltIn) return { say: 'object-refused', message };
  return { say: 'version-not-served', kind, version, served };
}
