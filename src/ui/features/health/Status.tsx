import type { ReactNode } from 'react';
import type { HealthLine } from '../../../model/cluster.ts';
import type { Finding, Harm } from '../../../model/protocol/diagnosis.ts';
import { briefOf } from '../../../scene/health/finding-text.ts';
import { areUsersFailing, shortfallOf } from '../../../scene/health/shortfall.ts';
import { summaryOf } from '../../../scene/health/summary.ts';
import { TEXT } from '../../../scene/health/text.ts';
import { useSession } from '../../session/context.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { useFaults, useHealth, useMirror } from '../../session/selectors.ts';
import { HealthButton, type Tone } from './HealthButton.tsx';

// It arrives together with its button, so that it opens without a download.
export { HealthPanel } from './HealthPanel.tsx';

const TONES: Readonly<Record<Harm | HealthLine['state'], Tone>> = {
  works: 'good',
  blocked: 'plain',
  starts: 'plain',
  degraded: 'warn',
  waits: 'warn',
  stopped: 'bad',
  fails: 'bad',
  users: 'bad',
};

const WORST_FIRST: readonly Tone[] = ['bad', 'warn', 'plain'];

interface Verdict {
  readonly tone: Tone;
  readonly text: string;
}

/** The worst that is true of the apps or of Kubernetes. */
export default function Status(): ReactNode {
  const { mirror } = useSession();
  const { findings, isKnown } = useDiagnosis();
  const lines = useHealth();
  const faults = useFaults().length;
  // Ready pods do not prove that the users get through.
  const isUnproven = useMirror('users', () =>
    mirror.users.some(({ isAsking, isScript, served }) => isAsking && !isScript && served === undefined),
  );
  const areFailing = useMirror('users', areUsersFailing);
  const shortfall = useMirror('frame', () => (mirror.isCrowded ? undefined : shortfallOf(mirror)));
  if (!isKnown) return null;
  const { tone, text } =
    troubleOf(findings, lines) ?? withoutTrouble(faults, findings, { isUnproven, areFailing, shortfall });
  return <HealthButton tone={tone} text={text} />;
}

/** Of two troubles that are equally bad, the apps' is the one that users notice. */
function troubleOf(findings: readonly Finding[], lines: readonly HealthLine[]): Verdict | undefined {
  const app = findings.find(({ symptoms }) => symptoms.length > 0);
  const cluster = summaryOf(lines);
  const verdicts = [
    ...(app === undefined ? [] : [{ tone: TONES[app.harm], text: headlineOf(app) }]),
    { tone: TONES[cluster.state], text: cluster.text },
  ];
  return WORST_FIRST.flatMap((worst) => verdicts.filter(({ tone }) => tone === worst))[0];
}

/** The picture has the share of requests that are served, and would always be a moment behind a second copy of it. */
function headlineOf(finding: Finding): string {
  const fact = finding.symptoms[0]?.fact;
  return fact?.say === 'app-answers' ? TEXT.requestsFail(fact.app) : (briefOf(finding) ?? '');
}

/** What the shown frame says, which is newer than the findings. */
interface Present {
  readonly isUnproven: boolean;
  readonly areFailing: boolean;
  readonly shortfall: string | undefined;
}

function withoutTrouble(
  faults: number,
  findings: readonly Finding[],
  { isUnproven, areFailing, shortfall }: Present,
): Verdict {
  if (faults > 0) return { tone: 'warn', text: TEXT.faults(faults) };
  const problems = findings.filter(({ harm }) => harm !== 'starts').length;
  if (problems > 0) return { tone: 'warn', text: TEXT.countOfProblems(problems) };
  if (areFailing) return { tone: 'warn', text: TEXT.usersFail };
  if (shortfall !== undefined) return { tone: 'plain', text: shortfall };
  return { tone: 'good', text: isUnproven ? TEXT.podsReady : TEXT.allWell };
}
