/** Has the engine work out which changes are to blame for the findings and what becomes of them. */
import { useEffect } from 'react';
import { type ForecastReport, NO_BLAME } from '../../../model/protocol/blame.ts';
import { type Prognosis, timeOfOutlook, verdictOfOutlook } from '../../../model/protocol/diagnosis.ts';
import { isHarmful } from '../../../scene/health/what-is-said.ts';
import { useSession } from '../context.ts';
import { perSession } from '../per-session.ts';
import { useMirror } from '../selectors.ts';
import type { Session } from '../session.ts';
import { StandingRepairs } from './standing.ts';
import { diagnosisStore } from './store.ts';
import { useDiagnosis } from './use-diagnosis.ts';

/** Findings change quickly after an act, and a copy is only worth running once they have stood for a moment. */
const SETTLE_MS = 400;
/** A bound that is nearer than this says too little, so the copy is run again. */
const LEAST_AHEAD_MS = 120_000;
/** Virtual time within which no copy is run a second time for the same findings. */
const AGAIN_AFTER_MS = 60_000;

interface Rounds {
  /** The branch, the last change and the findings for which the prognoses hold. */
  situation: string;
  /** The run, the branch and the epoch for which the blame holds. */
  timeline: string;
  number: number;
  beganAt: number;
  readonly repairs: StandingRepairs;
}

const roundsOf = perSession(
  ({ mirror }): Rounds => ({
    situation: '',
    timeline: '',
    number: 0,
    beganAt: 0,
    repairs: new StandingRepairs((key) => mirror.object(key)),
  }),
  (session) => {
    session.source.subscribe((event) => event.type === 'forecast' && learn(session, event));
    diagnosisStore(session).subscribe(({ isSecret }, before) => {
      if (isSecret && !before.isSecret) beginRound(session, '');
    });
  },
);

/** Those that hold at the shown moment. A large cluster has none, because copying it would hold up the page. */
export function usePrognoses(): readonly Prognosis[] {
  const session = useSession();
  const { mirror } = session;
  const { findings, suspected, prognoses, isSecret, lastChange } = useDiagnosis();
  const place = useMirror('frame', () => `${mirror.run} ${mirror.branch} ${mirror.epoch}`);
  const situation =
    isSecret || !findings.some(isHarmful) || mirror.isCrowded ? '' : `${place} ${lastChange} ${suspected}`;
  const isDue = useMirror('now', () => needsAnotherRound(session));
  useEffect(() => {
    if (situation !== roundsOf(session).situation || (isDue && needsAnotherRound(session)))
      beginRound(session, situation);
  }, [session, situation, isDue]);
  return roundsOf(session).situation === situation ? prognoses : [];
}

function needsAnotherRound(session: Session): boolean {
  const { now } = session.mirror;
  const isRunningOut = ({ outlook }: Prognosis): boolean =>
    timeOfOutlook(outlook) < now + (outlook.heals === 'no' ? LEAST_AHEAD_MS : 0) &&
    /^(no|fully)$/.test(verdictOfOutlook(outlook));
  const rounds = roundsOf(session);
  const { findings, prognoses, repairs } = diagnosisStore(session).getState();
  // A controller, or a later line of a pasted script, changes objects without leaving a mark.
  const isTouched = (id: string): boolean =>
    findings.some((one) => one.id === id) && !(id in rounds.repairs.of(findings));
  return (
    Object.keys(repairs).some(isTouched) || (now > rounds.beganAt + AGAIN_AFTER_MS && prognoses.some(isRunningOut))
  );
}

function beginRound(session: Session, situation: string): void {
  const { source, mirror, closed } = session;
  const rounds = roundsOf(session);
  const store = diagnosisStore(session);
  const round = ++rounds.number;
  const timeline = `${mirror.run} ${mirror.branch} ${mirror.epoch}`;
  if (situation === '' || timeline !== rounds.timeline) rounds.repairs.forget();
  showRepairs(session);
  if (situation !== rounds.situation) {
    // A finding keeps its guilty change until the new experiments have ended, so its sentence does not flicker.
    const { blame, findings } = store.getState();
    const lasting = timeline === rounds.timeline ? findings.filter(({ id }) => id in blame.changes) : [];
    const changes = Object.fromEntries(lasting.map(({ id, changes = [] }) => [id, changes]));
    store.setState({
      prognoses: [],
      isForecasting: situation !== '' && source.forecast !== undefined,
      blame: { ...NO_BLAME, changes, merged: lasting.length > 0 ? blame.merged : {} },
    });
  }
  Object.assign(rounds, { situation, timeline, beganAt: mirror.now });
  source.forecast?.({ round, isWanted: false });
  const begin = (): void => {
    if (round === rounds.number && !closed.aborted) source.forecast?.({ round, isWanted: true });
  };
  if (situation !== '') setTimeout(begin, SETTLE_MS);
}

function learn(session: Session, report: ForecastReport): void {
  const { round, blame, prognoses, isDone } = report;
  const rounds = roundsOf(session);
  const store = diagnosisStore(session);
  const shown = store.getState();
  if (round !== rounds.number || shown.isSecret) return;
  if (isDone) store.setState({ isForecasting: false });
  if (blame && JSON.stringify(blame) !== JSON.stringify(shown.blame)) store.setState({ blame });
  if (prognoses.length > 0 && JSON.stringify(prognoses) !== JSON.stringify(shown.prognoses))
    store.setState({ prognoses });
  rounds.repairs.learn(report, store.getState().findings);
  showRepairs(session);
}

function showRepairs(session: Session): void {
  const store = diagnosisStore(session);
  const { findings, repairs: shown } = store.getState();
  const repairs = roundsOf(session).repairs.of(findings);
  if (JSON.stringify(repairs) !== JSON.stringify(shown)) store.setState({ repairs });
}
