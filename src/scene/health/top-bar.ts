/** How the cluster and its apps are, in the few words of the top bar. */
import type { HealthLine } from '../../model/cluster.ts';
import type { Finding, Harm, Symptom } from '../../model/protocol/diagnosis.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { summaryOf as summaryOfObject } from '../kit/summaries.ts';
import { briefOf } from './finding-text.ts';
import { areUsersFailing, shortfallOf } from './shortfall.ts';
import { summaryOf } from './summary.ts';
import { TEXT } from './text.ts';

export interface TopBarStatus {
  readonly tone: 'good' | 'plain' | 'warn' | 'bad';
  readonly text: string;
}

interface StatusBasis {
  readonly findings: readonly Finding[];
  readonly health: readonly HealthLine[];
  /** It has too many objects to go through them with every frame. */
  readonly isCrowded?: boolean;
}

const TONES: Readonly<Record<Harm | HealthLine['state'], TopBarStatus['tone']>> = {
  works: 'good',
  blocked: 'plain',
  starts: 'plain',
  degraded: 'warn',
  waits: 'warn',
  stopped: 'bad',
  fails: 'bad',
  users: 'bad',
};

const WORST_FIRST: readonly TopBarStatus['tone'][] = ['bad', 'warn', 'plain'];

/** The worst that is true of the apps or of Kubernetes. `shown` is the cluster as the picture has it. */
export const topBarStatusOf = (shown: ClusterState, examined: StatusBasis): TopBarStatus =>
  troubleOf(shown, examined) ?? withoutTrouble(shown, examined);

/** Of two troubles that are equally bad, the apps' is the one that users notice. */
function troubleOf(shown: ClusterState, { findings, health, isCrowded }: StatusBasis): TopBarStatus | undefined {
  const present = isCrowded ? findings : findings.map((finding) => withShownCounts(shown, finding));
  const app = present.find(({ symptoms }) => symptoms.length > 0);
  const cluster = summaryOf(health);
  const verdicts = [
    ...(app === undefined ? [] : [{ tone: TONES[app.harm], text: headlineOf(app) }]),
    { tone: TONES[cluster.state], text: cluster.text },
  ];
  return WORST_FIRST.flatMap((worst) => verdicts.filter(({ tone }) => tone === worst))[0];
}

/** A diagnosis is older than the frame, so the ready pods are counted again, as the API server's table counts them. */
function withShownCounts(shown: ClusterState, finding: Finding): Finding {
  const symptoms = finding.symptoms.flatMap((symptom): Symptom | [] => {
    const { of, fact } = symptom;
    const workload = shown.object(of);
    const isCounted = fact.say === 'app-short' || fact.say === 'app-starts' || fact.say === 'app-waits';
    if (!isCounted || workload === undefined) return symptom;
    // A DaemonSet's numbers are those of its status, which stands still without its controller.
    const { counts, replicas } = summaryOfObject(shown, workload) ?? {};
    if (counts === undefined || replicas === undefined) return symptom;
    const { actual: ready, desired: wanted } = counts;
    return ready >= wanted ? [] : { of, fact: { ...fact, say: ready > 0 ? 'app-short' : fact.say, ready, wanted } };
  });
  return { ...finding, symptoms };
}

/** The picture has the share of requests that are served, and would always be a moment behind a second copy of it. */
function headlineOf(finding: Finding): string {
  const fact = finding.symptoms[0]?.fact;
  return fact?.say === 'app-answers' ? TEXT.requestsFail(fact.app) : (briefOf(finding) ?? '');
}

/** The shown frame is newer than the findings. */
function withoutTrouble(shown: ClusterState, { findings, isCrowded }: StatusBasis): TopBarStatus {
  if (shown.faults.length > 0) return { tone: 'warn', text: TEXT.faults(shown.faults.length) };
  const problems = findings.filter(({ harm }) => harm !== 'starts').length;
  if (problems > 0) return { tone: 'warn', text: TEXT.countOfProblems(problems) };
  if (areUsersFailing(shown)) return { tone: 'warn', text: TEXT.usersFail };
  const shortfall = isCrowded ? undefined : shortfallOf(shown);
  if (shortfall !== undefined) return { tone: 'plain', text: shortfall };
  // Ready pods do not prove that the users get through.
  const isUnproven = shown.users.some(({ isAsking, isScript, served }) => isAsking && !isScript && !served);
  return { tone: 'good', text: isUnproven ? TEXT.podsReady : TEXT.allWell };
}
