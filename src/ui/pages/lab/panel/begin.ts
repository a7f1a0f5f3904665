/** Gives a session the reader's cluster: the one that they had, or a new one by the author's settings. */

import type { SavedLab } from '../../../../labs/saved-lab.ts';
import {
  filesOf,
  type LabSettings,
  MAX_LAB_FILE_BYTES,
  MAX_SETTINGS_BYTES,
  NO_SETTINGS,
  optionsOf,
  setUpFor,
} from '../../../../labs/settings.ts';
import { HIDDEN_TERMINAL } from '../../../../model/laptop.ts';
import type { LoadReport } from '../../../../model/runs/run.ts';
import type { ClusterOptions } from '../../../../model/state/options.ts';
import { showTerminal } from '../../../features/terminal/terminals.ts';
import { fetchFile } from '../../../kit/hosts/fetch-file.ts';
import { readAnyFile } from '../../../kit/read-any-file.ts';
import { labStaging } from '../../../lessons/guide/in-frame.ts';
import { markOwnFrom } from '../../../session/authorship.ts';
import { createCluster } from '../../../session/cluster.ts';
import { loadRun } from '../../../session/load-run.ts';
import { differencesIn, removalsIn } from '../../../session/old-runs.ts';
import type { Session } from '../../../session/session.ts';
import { remember } from '../../../session/typed.ts';
import { when } from '../../../session/when.ts';
import { restoreDrafts } from './file-drafts.ts';
import { enqueue, enterDirectory, finishLater, recallable, SET_UP } from './jobs.ts';
import { labStore } from './store.ts';
import { TEXT } from './text.ts';

const PATIENCE_MS = 30_000;

/** The author has made a mistake, or a file of the site has not arrived. The message says which. */
export class SettingsError extends Error {}

async function siteFile(address: string | URL, mostBytes: number): Promise<string> {
  const limits = { mostBytes, patienceMs: PATIENCE_MS, isOfOwnSite: true };
  const { status, blob } = await fetchFile(address, limits).catch(() => ({ status: 0, blob: undefined }));
  if (status !== 200) throw new SettingsError(TEXT.notFetched(String(address), status));
  if (blob === undefined) throw new SettingsError(TEXT.tooLarge(String(address), mostBytes / 1e6));
  return readAnyFile(blob);
}

export async function settingsAt(address: string | undefined): Promise<LabSettings> {
  if (address === undefined) return NO_SETTINGS;
  const [text, { readSettings }] = await Promise.all([
    siteFile(address, MAX_SETTINGS_BYTES),
    import('../../../../labs/read-settings.ts'),
  ]);
  const read = readSettings(text);
  if ('value' in read) return read.value;
  throw new SettingsError([TEXT.wrongSettings(address), ...read.mistakes.map(({ message }) => message)].join('\n'));
}

const guideMap = ({ view }: Session, { bare }: ClusterOptions): void =>
  view.setState({ ledBy: 'frame', staging: labStaging(Boolean(bare)) });

export async function beginLab(session: Session, settings: LabSettings, address: string | undefined): Promise<void> {
  guideMap(session, optionsOf(settings));
  createCluster(session, optionsOf(settings), { playing: true, speed: 1 });
  const fetching = filesOf(settings).map(async (path) => [
    path,
    await siteFile(new URL(path, address), MAX_LAB_FILE_BYTES),
  ]);
  const files = await Promise.all(fetching);
  await when(session.mirror.store, () => session.mirror.run > 0);
  if (files.length > 0)
    await session.source.input({ act: 'copyFiles', terminal: HIDDEN_TERMINAL, files: Object.fromEntries(files) });
  const steps = setUpFor(settings, labStore(session).getState().page);
  if (steps.length > 0) enqueue(session, { id: SET_UP, steps });
  enterDirectory(session);
}

/** How a lab that another version of Orrery has saved ends now. */
function noticesOf(report: LoadReport): string[] {
  const { differsAt, missed = [] } = report;
  const failing = differsAt === undefined ? [] : missed.map(({ act, why }) => `${act}: ${why}`);
  const differences = differencesIn(report);
  const lines = [
    ...(failing.length > 0 ? [TEXT.endsOtherwise(failing.length), ...failing] : []),
    ...(failing.length === 0 && differences.length > 0 ? [TEXT.endsDifferently] : []),
    ...differences,
    ...removalsIn(report),
  ];
  return lines.length === 0 ? [] : [lines.join('\n')];
}

/** Rejects with a sentence if the run cannot be replayed. Without a resume point, another build may have saved it. */
export async function resumeLab(session: Session, lab: SavedLab, resumePoint: string | undefined): Promise<void> {
  guideMap(session, lab.run.options);
  await loadRun(session, lab.run, resumePoint);
  // Only the reader has made this run, so its commands may download what they name.
  markOwnFrom(session, 0);
  session.source.speed(1);
  session.source.play();
  const notices = noticesOf(session.past.getState().loaded ?? {});
  const { running = {} } = lab;
  const states = Object.fromEntries(lab.done.map((id) => [id, Object.hasOwn(running, id) ? 'open' : 'done'] as const));
  labStore(session).setState((now) => ({
    page: lab.page,
    states,
    placeholders: lab.placeholders ?? {},
    savedFiles: lab.savedFiles ?? [],
    notices: [...now.notices, ...notices],
  }));
  restoreDrafts(session, lab.drafts);
  showTerminal(session, lab.terminal);
  remember(session, recallable(await session.source.query({ ask: 'commandHistory', id: lab.terminal })));
  for (const [id, terminal] of Object.entries(running)) void finishLater(session, id, terminal);
  for (const job of lab.queue) enqueue(session, job);
}
