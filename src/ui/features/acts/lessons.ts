/** What the full page does with lessons; loaded with the first of them. */
import { dump } from 'js-yaml';
import { beatText } from '../../../words/index.ts';
import { toPayload } from '../../../worker/payload.ts';
import { chooseFile, copyText, saveFile } from '../../kit/hand-over.ts';
import { startOptions } from '../../kit/start.ts';
import { cluster } from '../../session/cluster.ts';
import { mirror } from '../../session/mirror.ts';
import { preferences } from '../../session/preferences.ts';
import { say } from '../../session/said.ts';
import { story } from '../../session/story.ts';
import { view } from '../../session/view.ts';
import { openFiles, openText } from '../editor/files.ts';
import { lessonOfRun } from '../lesson/of-run.ts';
import { closeLesson, openLesson } from '../lesson/runner.ts';
import { lessonOfAddress } from '../lesson/source.ts';
import { lessonStore } from '../lesson/store.ts';
import { TEXT } from '../lesson/text.ts';

const FILE = 'lesson.yaml';

const yamlOf = (lesson: unknown): string =>
  `${TEXT.made.head}\n${dump(JSON.parse(JSON.stringify(lesson)), { lineWidth: -1 })}`;
const openedText = (): string => lessonStore.getState().text ?? yamlOf(lessonStore.getState().lesson);

function showColumn(): void {
  preferences.setState({ leftOpen: true });
  view.setState({ sheet: 'guide' });
}

/** Plays a lesson's text; one with mistakes goes to the editor, which shows them. */
export async function playLesson(text: string, title = FILE): Promise<void> {
  if (await openLesson(text)) showColumn();
  else openText(text, title);
}

/** Plays the lesson that the address names; with `#edit` it is put into the editor too. */
export async function playLessonOfAddress(): Promise<void> {
  const isEdited = location.hash === '#edit';
  const seed = new URLSearchParams(location.search).has('seed')
    ? startOptions(location.search).options.seed
    : undefined;
  const found = await lessonOfAddress(location.href);
  showColumn();
  if ('problem' in found) lessonStore.setState({ problems: [found.problem] });
  else if (!(await openLesson(found.source, { id: found.id, seed }))) openText(String(found.source), FILE);
  else if (isEdited) editLesson();
}

export const chooseLesson = (): void => chooseFile('.yaml,.yml', (file) => void openFiles([file]));

/** Writes what was done so far into the editor, as a lesson. */
export async function makeLesson(): Promise<void> {
  const run = await cluster().query({ ask: 'run' });
  const { messages, marks } = mirror.record;
  const pods = messages.flatMap(({ objects = [] }) => objects.filter((key) => key.startsWith('Pod/')));
  const told = story.getState().list.map(({ since, fact }) => ({ since, ...beatText(fact) }));
  openText(yamlOf(lessonOfRun(run, { pods: [...new Set(pods)], told, marks })), FILE);
}

export const editLesson = (): void => openText(openedText(), FILE);

export const saveLesson = (): void => saveFile(FILE, openedText());

/** Copies an address that plays the lesson as a page of its own. */
export async function copyLessonLink(): Promise<void> {
  const link = toPayload(openedText(), 'lesson').then(
    (payload) => new URL(`learn/index.html#lesson=${payload}`, location.href).href,
  );
  await Promise.all([link, copyText(link)]).then(
    () => say(TEXT.panel.copied),
    (error: Error) => say(TEXT.panel.notCopied(error.message)),
  );
}

/** Back to free play, in the lesson's cluster. */
export function leaveLesson(): void {
  closeLesson();
  const address = new URL(location.href);
  address.searchParams.delete('lesson');
  history.replaceState(null, '', address.pathname + address.search);
  cluster().play();
}
