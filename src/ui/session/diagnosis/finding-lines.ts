/** The lines of the laptop's files that the findings are about. The engine is asked while a component shows them. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import type { FindingLine, LinesAsked } from '../../../model/protocol/finding-lines.ts';
import { isHarmful } from '../../../scene/health/what-is-said.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { useSession } from '../context.ts';
import { draftsStore, type FileTab } from '../drafts.ts';
import { perSession } from '../per-session.ts';
import type { Session } from '../session.ts';
import { diagnosisStore } from './store.ts';

interface FindingLines {
  readonly lines: readonly FindingLine[];
  /** The tabs and the repairs for which they hold. */
  readonly tabs: readonly FileTab[];
  readonly repairs: Readonly<Record<string, Repair>>;
}

export const findingLinesStore = perSession(() => createImmerStore<FindingLines>({ lines: [], tabs: [], repairs: {} }));

const ASK_AFTER_MS = 150;

interface Asking {
  readers: number;
  /** What the last question said of the findings. */
  findings: string;
  timer?: ReturnType<typeof setTimeout>;
  round: number;
}

const askingOf = perSession(
  (): Asking => ({ readers: 0, findings: '', round: 0 }),
  (session) => {
    draftsStore(session).subscribe(({ tabs }, before) => tabs !== before.tabs && askSoon(session));
    diagnosisStore(session).subscribe(() => situationOf(session) !== askingOf(session).findings && askSoon(session));
  },
);

export function useFindingLines(): FindingLines {
  const session = useSession();
  useEffect(() => {
    if (askingOf(session).readers++ === 0) askSoon(session);
    return () => void askingOf(session).readers--;
  }, [session]);
  return useStore(findingLinesStore(session));
}

/** Their symptoms change all the time, and say nothing about lines. No file is to blame for a fault. */
function findingsOf(session: Session): Pick<LinesAsked, 'findings' | 'repairs'> {
  const { findings, repairs, isSecret } = diagnosisStore(session).getState();
  const own = isSecret ? [] : findings.filter((finding) => isHarmful(finding) && finding.fault === undefined);
  return { findings: own.map((finding) => ({ ...finding, symptoms: [], details: [] })), repairs };
}

const situationOf = (session: Session): string =>
  JSON.stringify([findingsOf(session), diagnosisStore(session).getState().lastChange]);

function askSoon(session: Session): void {
  const asking = askingOf(session);
  if (asking.readers === 0) return;
  asking.findings = situationOf(session);
  clearTimeout(asking.timer);
  asking.timer = setTimeout(() => void askForLines(session), ASK_AFTER_MS);
}

async function askForLines(session: Session): Promise<void> {
  const round = ++askingOf(session).round;
  const { repairs } = findingsOf(session);
  const { tabs } = draftsStore(session).getState();
  const lines = await linesWith(session, repairs);
  if (round === askingOf(session).round) findingLinesStore(session).setState({ lines, tabs, repairs });
}

/** The findings' lines as they are now, with the corrections that these repairs would make. */
export async function linesWith(session: Session, repairs: LinesAsked['repairs']): Promise<readonly FindingLine[]> {
  const { findings } = findingsOf(session);
  const { tabs, active } = draftsStore(session).getState();
  const open = [...new Set([active ?? [], tabs.map(({ path }) => path)].flat())];
  // An untouched example only shares its name with a file.
  const edited = tabs.filter(({ text, base, isUntouched }) => text !== base && !isUntouched);
  const drafts = Object.fromEntries(edited.map(({ path, text }) => [path, text]));
  const isAsked = findings.length > 0 && session.source.isConnected();
  return (isAsked && (await session.source.query({ ask: 'findingLines', findings, repairs, open, drafts }))) || [];
}
