import { chooseFile, saveFile } from '../../kit/files.ts';
import { expectRun } from '../../session/load-run.ts';
import type { Session } from '../../session/session.ts';
import type { Moment } from './read.ts';

/** How the address of a shared run begins. */
const FRAGMENT = '#run=';

const moments = () => import('./moment.ts');
const textOfRun = async (run: Moment): Promise<string> =>
  (await import('../../../runs/file/run-file.ts')).writeRun(run);

/** Whoever is given a detour gets its cluster, without the lesson. */
async function currentRun(session: Session): Promise<Moment> {
  const moment = await (await moments()).takeOwnCopy(session);
  const { detour, lesson: _, ...sight } = moment.sight;
  return detour ? { ...moment, sight } : moment;
}

/** Hands the run to the browser as a file. */
export async function saveRun(session: Session): Promise<void> {
  const run = await currentRun(session);
  await downloadRun(session, run);
}

export async function downloadRun(session: Session, run: Moment): Promise<void> {
  saveFile(`orrery-${run.name.replaceAll(/[^\w.-]+/g, '-')}.json`, await textOfRun(run));
  const { tabs = [], closed = [] } = run.drafts ?? {};
  const drafts = [...tabs, ...closed].map(({ text }) => text);
  void import('../../session/private-values.ts').then(({ saySecretsInFile }) => saySecretsInFile(session, run, drafts));
}

/** Lets the reader choose a saved run, and replays it. */
export function openRun(session: Session): void {
  chooseFile('application/json,.json', (file) => void load(session, file.name, () => textOf(file)));
}

async function textOf(file: File): Promise<string> {
  const read = await (await import('../../kit/read-file.ts')).readTextFile(file);
  if ('problem' in read) throw new Error(read.problem);
  return read.text;
}

/** Replays a saved run; what is wrong with it is said by the notice. */
export async function loadRunText(session: Session, text: string, name: string): Promise<void> {
  await load(session, name, async () => text);
}

/** Replays the run of the address, if it has one. */
export async function loadRunOfAddress(session: Session): Promise<void> {
  const { hash } = location;
  if (!hash.startsWith(FRAGMENT)) return;
  await load(session, 'the link', async () =>
    (await import('../../../runs/file/payload.ts')).fromPayload(hash.slice(FRAGMENT.length), 'run'),
  );
}

/** Resolves to whether the run is shown. */
export async function load(
  session: Session,
  name: string,
  read: () => Promise<string>,
  point?: string,
): Promise<boolean> {
  expectRun(session);
  try {
    return await (await moments()).openMoment(session, await read(), point);
  } catch (error) {
    const loaded = { type: 'loaded', name, error: (error as Error).message } as const;
    session.past.setState({ loading: undefined, loaded, picture: undefined });
    return false;
  }
}
