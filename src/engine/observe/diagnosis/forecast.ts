/** All that copies of a cluster can tell about its findings: an obvious repair, which change is to blame, and then what will happen. */
import { type Forecast, withBlame } from '../../../model/protocol/blame.ts';
import type { Prognosis } from '../../../model/protocol/diagnosis.ts';
import { blameIn } from '../blame/blame.ts';
import type { Replayable } from '../blame/replay.ts';
import { obviousRepairOf, prognosesOf } from './prognosis.ts';

/** It pauses often, so that a worker can go on with its frames. Each time it says what it knows so far. */
export type ForecastWork = Generator<Forecast, Forecast>;
export type PrognosisWork = Generator<readonly Prognosis[], readonly Prognosis[]>;

/** `start` is a copy, which is not advanced. */
export function* forecastOf(start: Replayable): ForecastWork {
  // Copying a cluster and examining it are the longest steps, so each is followed by a pause.
  yield { prognoses: [] };
  const diagnosis = start.examine();
  if (diagnosis.findings.length === 0) return { prognoses: [] };
  const obvious = yield* telling(obviousRepairOf(start, diagnosis), () => ({ prognoses: [] }));
  const { blame, repairs } = yield* telling(blameIn(start, diagnosis), () => ({ obvious, prognoses: [] }));
  const isShown = ({ id }: { readonly id: string }): boolean => diagnosis.candidates.has(id);
  const findings = withBlame(diagnosis.findings, blame).filter(isShown);
  const candidates = new Map(findings.map(({ id }) => [id, repairs.get(id) ?? diagnosis.candidates.get(id) ?? []]));
  const known: Prognosis[] = [];
  // A hidden cause stays for as long as it is hidden. The repair of a change that hides it takes both back.
  const ofHidden = ({ id, outlook, repair }: Prognosis): Prognosis[] =>
    blame.hidden
      .filter(({ behind }) => behind === id)
      .map(({ finding }) => ({
        id: finding.id,
        outlook: outlook.heals === 'no' ? outlook : { heals: 'no', until: outlook.at },
        ...(repair && repairs.has(id) && { repair }),
      }));
  const soFar = (): Forecast => ({ blame, prognoses: [...known, ...known.flatMap(ofHidden)] });
  yield* telling(
    prognosesOf(
      start,
      { findings, all: diagnosis.findings.filter(({ id }) => !(id in blame.merged)), candidates },
      known,
    ),
    () => ({ obvious, ...soFar() }),
  );
  return soFar();
}

function* telling<Result>(work: Generator<void, Result>, known: () => Forecast): Generator<Forecast, Result> {
  for (let step = work.next(); ; step = work.next()) {
    if (step.done) return step.value;
    yield known();
  }
}

export function* prognosesIn(work: ForecastWork): PrognosisWork {
  for (let step = work.next(); ; step = work.next()) {
    if (step.done) return step.value.prognoses;
    yield step.value.prognoses;
  }
}
