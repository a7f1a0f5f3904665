/** What experiments have shown about the findings of a diagnosis: which change is to blame, and for which symptom. */
import { says } from '../says.ts';
import { type Change, type Finding, inOrderOfHarm, isOfUsers, type Prognosis, type Symptom } from './diagnosis.ts';

export interface Blame {
  /** By the ids of the findings. */
  readonly changes: Readonly<Record<string, readonly Change[]>>;
  /** The findings that have the same cause as another, with the id of that one. */
  readonly merged: Readonly<Record<string, string>>;
  /** By `idOfSymptom`: the findings without whose causes that symptom was milder or gone. */
  readonly owners: Readonly<Record<string, readonly string[]>>;
  /** Causes that the rules have not seen, because the finding `behind` hides them. */
  readonly hidden: readonly { readonly behind: string; readonly finding: Finding }[];
  /** The cluster is too large for experiments. */
  readonly isSkipped?: true;
}

/** What copies of a cluster have shown so far. An obvious repair comes first, then the blame, and then the prognoses. */
export interface Forecast {
  /** It has worked in a copy, and is given until the forecast is complete. */
  readonly obvious?: Omit<Prognosis, 'outlook'>;
  readonly blame?: Blame;
  readonly prognoses: readonly Prognosis[];
}

/** Ends the forecast that is under way, and begins another if that is wanted. The page counts the rounds up. */
export interface ForecastOrder {
  readonly round: number;
  readonly isWanted: boolean;
}

export interface ForecastReport extends Forecast {
  readonly round: number;
  readonly isDone: boolean;
}

export const NO_BLAME: Blame = { changes: {}, merged: {}, owners: {}, hidden: [] };

/** A workload that lacks ready pods has the same symptom, however many it lacks. */
export const idOfSymptom = ({ of, fact }: Symptom): string =>
  `${of} ${says(fact, 'app-short', 'app-waits', 'app-starts') ? 'short' : fact.say}`;

/** The findings of the rules, corrected by the experiments. Whatever the blame says of other findings is ignored. */
export function withBlame(ofRules: readonly Finding[], blame: Blame): Finding[] {
  const isOfRules = (id: string | undefined): boolean => ofRules.some((one) => one.id === id);
  const hidden = blame.hidden.flatMap(({ behind, finding }) =>
    isOfRules(behind) && !isOfRules(finding.id) ? finding : [],
  );
  const findings = [...ofRules.filter(({ id }) => !isOfRules(blame.merged[id])), ...hidden];
  const ownersOf = (symptom: Symptom, holder: string): readonly string[] => {
    const owners = blame.owners[idOfSymptom(symptom)];
    if (owners?.every((id) => findings.some((one) => one.id === id))) return owners;
    return [isOfRules(blame.merged[holder]) ? (blame.merged[holder] as string) : holder];
  };
  const corrected = findings.flatMap((finding): Finding | [] => {
    const { id } = finding;
    const owned = [finding, ...ofRules].flatMap((one) =>
      one.symptoms.filter((its) => ownersOf(its, one.id).includes(id)),
    );
    const symptoms = owned.filter((one, i) => owned.findIndex(({ of }) => of === one.of) === i);
    // All that it had to say is now explained by another finding.
    if (finding.isUnknown && symptoms.length === 0 && finding.symptoms.length > 0) return [];
    if (blame.isSkipped && !(id in blame.changes) && mayBeOfChange(finding))
      return { ...finding, details: [...finding.details, { say: 'experiments-skipped' }] };
    const isIdle = hidden.includes(finding) && symptoms.length === 0;
    const told: Finding = isIdle ? { ...finding, fact: { say: 'harm-hidden' }, details: [], chain: [] } : finding;
    return withChanges(withSymptoms(told, symptoms, ofRules), blame.changes[id]);
  });
  return inOrderOfHarm(corrected);
}

const mayBeOfChange = ({ subject, symptoms, harm }: Finding): boolean =>
  subject.includes('/') && !subject.startsWith('Node/') && symptoms.length > 0 && harm !== 'starts';

/** Only a cause that makes users' requests fail has the harm `users`. */
function withSymptoms(finding: Finding, symptoms: readonly Symptom[], all: readonly Finding[]): Finding {
  const hitsUsers = (symptom: Symptom): boolean =>
    isOfUsers(symptom) && all.some((one) => one.harm === 'users' && one.symptoms.includes(symptom));
  const ofUsers = symptoms.filter(hitsUsers);
  if (ofUsers.length === 0) return { ...finding, symptoms, harm: finding.harm === 'users' ? 'waits' : finding.harm };
  return { ...finding, symptoms: [...ofUsers, ...symptoms.filter((one) => !hitsUsers(one))], harm: 'users' };
}

function withChanges(finding: Finding, changes: readonly Change[] = []): Finding {
  const [first] = changes;
  if (first === undefined) return finding;
  const { isUnknown: _, ...known } = finding;
  const details = finding.details.filter(({ say }) => say !== 'cause-unknown');
  // A pod that was deleted, or a rollout that was started, has only brought the cause to light.
  const isCause = first.how !== 'rolled-out' && !first.object.startsWith('Pod/');
  if (first.how === 'ran' || (!isCause && !finding.isUnknown)) return { ...known, details, changes };
  const { chain } = finding;
  const place = chain.indexOf(first.object);
  const fromSubject = place < 0 ? [first.object, ...chain] : chain.slice(place);
  return { ...known, details, changes, subject: first.object, chain: fromSubject };
}
