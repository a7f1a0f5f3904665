/** What the buttons of the import dialog do. */

import type { ImportPlan, ImportResult, PlanRequest, Repository } from '../../../model/import/protocol.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { decodeFile } from '../../../model/text/decode-text.ts';
import { FIRST_VIEW } from '../../../model/view-addresses.ts';
import { listsSecrets } from '../../../own-app/shared/dump-files.ts';
import { MOST_FILE_BYTES } from '../../../own-app/shared/repository-files.ts';
import { TEXT } from '../../../own-app/wording/text.ts';
import { attempt } from '../../session/cluster.ts';
import { putToolsAway, showTool } from '../../session/dock.ts';
import type { Session } from '../../session/session.ts';
import { mayShare, SHARE, sharing } from '../../session/sharing.ts';
import { openEditorWith, openView } from '../../session/view.ts';
import { loadPicture } from '../../stage/Diagram.tsx';
import { callImport } from './call.ts';
import { destinationOf, isLoose, type Situation } from './destination.ts';
import { rememberImport } from './last-import.ts';
import { closeImport } from './open.ts';
import { replaceCluster } from './present-cluster.ts';

export interface Imported {
  readonly plan: ImportPlan;
  readonly result: ImportResult;
}

/** `planned` is the plan for this request, if there is one already. */
export async function carryOut(
  session: Session,
  situation: Situation,
  request: PlanRequest,
  planned?: ImportPlan,
): Promise<Imported> {
  const { repository, present } = situation;
  let plan = planned ?? (await callImport(session, 'planImport', request));
  if (plan.steps.length === 0) throw new Error(TEXT.nothingBuilt);
  const { options, isLarger } = destinationOf(situation, plan);
  if (options && sharing(session).isLive && !mayShare({ options })) throw new Error(SHARE.keptPrivate);
  if (options) await replaceCluster(session, options);
  // The plan holds if it was made for the cluster that gets the app. Added workers need the assumed labels too.
  const isForAnother = present?.holds !== 'nothing' && (options === undefined) !== (request.emptied === undefined);
  if (!plan.copy && (isForAnother || (isLarger && plan.shortage?.apart)))
    plan = await callImport(session, 'planImport', { repository, choice: request.choice });
  // The stage would otherwise be blank after the import, until the view's code has arrived. It reports a failure itself.
  void Promise.allSettled([loadPicture('apps')]);
  const result = await callImport(session, 'runImport', { plan });
  const isAlone = present !== undefined && (present.holds === 'nothing' || options !== undefined);
  const fills = isAlone && plan.workloads.length > 0 && !isLoose(repository) && !plan.copy;
  void rememberImport(session, plan, result, fills ? { name: repository.name, options: present.options } : undefined);
  show(session, plan);
  return { plan, result };
}

function show(session: Session, { namespaces, workloads, copy }: ImportPlan): void {
  // An app needs the room of the panels.
  putToolsAway(session);
  const { imported = [] } = session.view.getState();
  // Earlier imports would push this one out of sight.
  const earlier = imported.map((key) => splitKey(key).namespace).filter((one) => !namespaces.includes(one));
  const choices = Object.fromEntries(earlier.map((one) => [`namespace/${one}`, 'folded']));
  openView(session, copy ? FIRST_VIEW : 'apps');
  session.view.setState({ sheet: null, imported: [...imported, ...workloads], choices });
}

/** The manifests become the documents of one text. */
export function openInEditor(session: Session, { name, files }: Repository, { manifests }: ImportPlan): void {
  const documents = manifests.flatMap((path) => {
    const read = decodeFile(files[path] as string);
    const source = `# Source: ${path.replace(/[\r\n]/g, ' ')}\n`;
    return 'text' in read ? `${source}${read.text.replace(/^---[ \t]*\r?\n/, '').trimEnd()}\n` : [];
  });
  closeImport(session);
  openEditorWith(session, documents.join('---\n'), name);
  showTool(session, 'editor');
}

/** Of a large repository, only the folders of what is chosen. */
export function copyToTerminal(session: Session, repository: Repository, { chosen }: ImportPlan): void {
  const { name, files } = repository;
  const isSmall = Object.values(files).reduce((sum, text) => sum + text.length, 0) <= MOST_FILE_BYTES;
  const tops = chosen.sources.map((path) => path.split('/')[0] as string);
  const copied = Object.entries(files)
    .filter(([, text]) => !listsSecrets(text))
    .filter(([path]) => isSmall || tops.includes('.') || tops.includes(path.split('/')[0] as string))
    .map(([path, text]) => [isLoose(repository) ? path : `${name}/${path}`, text]);
  closeImport(session);
  showTool(session, 'terminal');
  void attempt(session, { act: 'copyFiles', terminal: '1', files: Object.fromEntries(copied) });
  session.source.answerCommand?.('1');
}
