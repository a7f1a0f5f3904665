import { splitKey } from '../../../model/objects/keys.ts';
import { type Blame, NO_BLAME } from '../../../model/protocol/blame.ts';
import {
  type Diagnosis,
  type Finding,
  type Prognosis,
  type Repair,
  type Symptom,
  USERS,
} from '../../../model/protocol/diagnosis.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../per-session.ts';
import type { Session } from '../session.ts';

/** The engine's diagnosis of the shown moment. It is kept up to date while a component calls `useDiagnosis`. */
export interface DiagnosisState extends Diagnosis {
  /** False until the engine has answered for the first time. */
  readonly isKnown: boolean;
  /** Finding the cause is the reader's task, so the findings have only their symptoms. */
  readonly isSecret: boolean;
  /** The ids of the harmful findings as the rules have them. The blame may add findings, or take some away. */
  readonly suspected: string;
  /** The index of the last mark that may have changed the cluster. */
  readonly lastChange?: number;
  /** These two arrive later than their findings. */
  readonly blame: Blame;
  readonly prognoses: readonly Prognosis[];
  /** Those that have worked in a copy, by the ids of their findings. They may be from the forecast before the present one. */
  readonly repairs: Readonly<Record<string, Repair>>;
  /** The first forecast for these findings is under way. */
  readonly isForecasting?: boolean;
  /** The reader has dismissed the objects that were refused up to this virtual time. */
  readonly dismissedAt?: number;
}

export const diagnosisStore = perSession(() =>
  createImmerStore<DiagnosisState>({
    apps: 0,
    findings: [],
    isKnown: false,
    isSecret: false,
    suspected: '',
    blame: NO_BLAME,
    prognoses: [],
    repairs: {},
  }),
);

/** While it is the reader's task to find the cause, the page knows only the symptoms. */
export function keepCausesSecret(session: Session, isSecret: boolean): void {
  const store = diagnosisStore(session);
  const { findings, isSecret: wasSecret } = store.getState();
  if (isSecret !== wasSecret)
    store.setState({ isSecret, findings: withoutCauses(findings), blame: NO_BLAME, prognoses: [], repairs: {} });
}

/** Each symptom of an app on its own, because even their grouping would give the cause away. */
export function withoutCauses(findings: readonly Finding[]): Finding[] {
  const all = findings.flatMap(({ symptoms, harm }) =>
    symptoms
      .filter(({ of }) => !of.includes('@'))
      .map((one) => ({ id: one.of, subject: one.of, harm, fact: one.fact, details: [], symptoms: [one], chain: [] })),
  );
  return all.filter((one, i) => all.findIndex(({ id }) => id === one.id) === i);
}

/**
 * An answer of the engine is older than the frame on the screen. The share of answered requests is taken from that frame,
 * and users who are served again are no longer a symptom.
 */
export function withPresentShares(findings: readonly Finding[], users: readonly UsersView[]): Finding[] {
  const present = ({ of, fact }: Symptom): Symptom | [] => {
    if (fact.say !== 'app-answers') return { of, fact };
    const { isAsking, served } = users.find(({ name }) => of === `${USERS} ${name}`) ?? {};
    return isAsking && served && served.percent < 100 ? { of, fact: { ...fact, percent: served.percent } } : [];
  };
  return findings.flatMap((finding) => {
    const symptoms = finding.symptoms.flatMap(present);
    return symptoms.length === 0 && finding.symptoms.length > 0 ? [] : { ...finding, symptoms };
  });
}

/**
 * The chain of the first finding, from the users to the cause: `users`, keys of objects, `node/NAME`, and addresses of
 * components such as `kube-proxy@kind-worker`. It is empty while nothing is wrong, or the cause is a secret.
 */
export function chainToCause({ findings: [first] }: Diagnosis): string[] {
  if (first === undefined || first.harm === 'starts') return [];
  return first.chain.toReversed().map((link) => {
    if (link.startsWith('machine@')) return link.replace('machine@', 'node/');
    return link.startsWith('Node/') ? `node/${splitKey(link).name}` : link;
  });
}

/** As `CALLER>SERVICE`. */
export const callsCutOff = ({ findings }: Diagnosis): string[] =>
  findings.flatMap(({ symptoms }) =>
    symptoms.flatMap(({ of, fact }) => (fact.say === 'app-cut-off' && of.includes('>') ? of : [])),
  );

/** The repair of the worst finding of each object that suffers, by its key, as far as one has worked in a copy. */
export function repairsIn({ findings, repairs: tested }: DiagnosisState): Record<string, Repair> {
  const repairs: Record<string, Repair> = {};
  for (const { id, symptoms } of findings) {
    const repair = tested[id];
    if (repair) for (const { of } of symptoms) repairs[of] ??= repair;
  }
  return repairs;
}
