/** What "Your own app" in the Add menu does. */
import { flushSync } from 'react-dom';
import type { Service } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { MEDIUM } from '../../kit/use-media.ts';
import { attemptAll } from '../../session/cluster.ts';
import { arrange, closeDock, showTool } from '../../session/dock.ts';
import { withPanes } from '../../session/dock-state.ts';
import { draftsStore } from '../../session/drafts.ts';
import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';
import { openPath, pathsOnLaptop } from '../editor/laptop-files.ts';
import { freePath } from '../editor/tabs.ts';
import { projectIn } from './progress.ts';
import { filesOf, type Project } from './project.ts';

const FIRST_PORT = 30080;
/** Of the window's height. The usual dock would leave the terminal five lines. */
const DOCK_SHARE = 0.34;
/** The editor needs room for three tabs. */
const PANE_SHARES = '35 33 32';

export async function addProject(session: Session): Promise<void> {
  const project = await newProject(session);
  const files = filesOf(project);
  const refusal = await attemptAll(
    session,
    files.map((file) => ({ act: 'saveFile', ...file })),
  );
  if (refusal !== undefined) return session.view.setState({ refusal: { act: 'saveFile', message: refusal } });
  for (const { path } of files) await openPath(session, path);
  draftsStore(session).setState({ active: files[0]?.path });
  preferences.setState({ ownProject: project.name, ownProjectPort: project.nodePort });
  if (matchMedia(MEDIUM).matches) showSideBySide(session);
  else showTool(session, 'terminal', false);
}

/** Sizes that the reader has chosen stay as they are. */
function showSideBySide(session: Session): void {
  const { dockHeight, paneShares } = preferences.getState();
  // The dock takes its height when it opens.
  if (!dockHeight) flushSync(() => closeDock(session));
  preferences.setState({
    dockHeight: dockHeight || Math.round(DOCK_SHARE * innerHeight),
    paneShares: paneShares || PANE_SHARES,
  });
  arrange(session, (dock) => withPanes(dock, ['editor', 'terminal', 'browser'], 'terminal'));
}

/** Its name and its port are those that no file, draft or object has. */
async function newProject(session: Session): Promise<Project> {
  const { mirror } = session;
  const paths = [
    ...(await pathsOnLaptop(session)),
    ...draftsStore(session)
      .getState()
      .tabs.map(({ path }) => path),
  ];
  const services = mirror.keysOfKind('Service');
  const taken = new Set([
    ...paths.map((path) => path.split('/')[0]),
    ...[...mirror.keysOfKind('Deployment'), ...services].map((key) => splitKey(key).name),
  ]);
  const ports = services.flatMap((key) => mirror.object<Service>(key)?.spec?.ports ?? []);
  let nodePort = FIRST_PORT;
  while (ports.some((port) => port.nodePort === nodePort)) nodePort++;
  const name = freePath('hello', (one) => taken.has(one));
  return projectIn(session, name, nodePort);
}
