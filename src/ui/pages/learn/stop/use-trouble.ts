import { MANIFEST } from '../../../../model/protocol/diagnosis.ts';
import { situationOf } from '../../../../scene/health/at-rest.ts';
import { useDiagnosis } from '../../../session/diagnosis/use-diagnosis.ts';

/** What free play would say about the app that is least well. */
export function useTrouble(): string | undefined {
  // What became of a request that the reader has typed stands in the terminal, and may be from an earlier stop.
  // A refusal has had its own feedback, perhaps in an earlier stop.
  const isOfApp = ({ of }: { readonly of: string }): boolean => of !== MANIFEST && !/^users Pod\/|@/.test(of);
  const finding = useDiagnosis().findings.find(({ symptoms }) => symptoms.some(isOfApp));
  if (finding === undefined) return undefined;
  const { lead, rest } = situationOf({ ...finding, symptoms: finding.symptoms.filter(isOfApp) });
  return `${lead} ${rest}`.trim();
}
