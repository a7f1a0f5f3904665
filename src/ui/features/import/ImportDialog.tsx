import { type FormEvent, type ReactNode, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { decodeFile } from '../../../model/decode-text.ts';
import {
  enlarged,
  type ImportChoice,
  type ImportPlan,
  type ImportResult,
  type PlanRequest,
  RELEASE_NAME,
  type Repository,
} from '../../../model/import.ts';
import { splitKey } from '../../../model/keys.ts';
import { LessonError } from '../../../model/lessons/calls.ts';
import { MOST_FILE_BYTES } from '../../../model/repository-files.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import parts from '../../kit/Form.module.css';
import { Icon } from '../../kit/icons.tsx';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';
import { openEditorWith, openView, showTab } from '../../session/view.ts';
import { loadPicture } from '../../stage/Diagram.tsx';
import { call } from '../lesson/store.ts';
import { Choices } from './Choices.tsx';
import styles from './Import.module.css';
import { rememberImport } from './last-import.ts';
import { importStore } from './open.ts';
import { Outcome, Plan } from './Plan.tsx';
import { emptyCluster, type PresentCluster, presentCluster } from './present-cluster.ts';
import { shortageOf, someOf, TEXT } from './text.ts';

/** Typing goes on for a while, and a chart takes time to render. */
const REPLAN_AFTER_MS = 250;

/** Offers the ways to deploy a repository, and what its app expects from the cluster. */
export default function ImportDialog(): ReactNode {
  const session = useSession();
  const { repository, seq, reading } = useStore(importStore(session));
  if (repository === undefined)
    return (
      <Dialog title={TEXT.import} closeLabel={TEXT.close} onClose={() => close(session)}>
        <Busy text={reading ? TEXT.readingSome(reading) : TEXT.reading} done={reading && reading.done / reading.all} />
      </Dialog>
    );
  const name = isLoose(repository) ? someOf(repository.named ?? []) : repository.name;
  return (
    <Dialog title={TEXT.title(name)} closeLabel={TEXT.close} onClose={() => close(session)}>
      <ImportForm key={seq} repository={repository} />
    </Dialog>
  );
}

function Busy({ text, done }: { readonly text: string; readonly done?: number }): ReactNode {
  return (
    <p role="status" className={styles.busy}>
      {text}
      <progress aria-hidden value={done} />
    </p>
  );
}

/** The files came without a folder. */
const isLoose = ({ files, named = [] }: Repository): boolean =>
  named.length > 0 && named.length === Object.keys(files).length;

function close(session: Session): void {
  session.view.setState({ dialog: null });
  importStore(session).setState({ repository: undefined });
}

const reasonOf = (error: Error): string => (error instanceof LessonError ? error.setback.what : error.message);

function ImportForm({ repository }: { readonly repository: Repository }): ReactNode {
  const session = useSession();
  const [choice, setChoice] = useState<ImportChoice>({});
  const [planned, setPlanned] = useState<{ readonly plan: ImportPlan; readonly request: PlanRequest }>();
  const [result, setResult] = useState<ImportResult | 'running'>();
  const [failure, setFailure] = useState<string>();
  const [found, setFound] = useState<{ readonly present?: PresentCluster }>();
  const [isReplaced, setReplaced] = useState(false);
  const present = isReplaced ? undefined : found?.present;
  const [wantsEmpty, setWantsEmpty] = useState<boolean>();
  const [wantsLarger, setWantsLarger] = useState<boolean>();
  // Files without workloads may be meant for the demo, and loose files for the app that was imported before.
  const isSpare = found?.present?.holds === 'demo' || (found?.present?.holds === 'import' && !isLoose(repository));
  const emptied = (wantsEmpty ?? isSpare) ? found?.present?.options : undefined;
  const request = useMemo(() => ({ repository, choice, emptied }), [repository, choice, emptied]);
  const empties = ({ workloads }: ImportPlan): boolean => wantsEmpty ?? (isSpare && workloads.length > 0);
  // Larger nodes need a new cluster, so they are the default only where nothing is lost that was to be kept.
  const enlarges = (plan: ImportPlan): boolean =>
    plan.shortage !== undefined && (wantsLarger ?? (present?.holds === 'nothing' || empties(plan)));
  const replaces = (plan: ImportPlan): boolean => empties(plan) || enlarges(plan);
  useEffect(() => {
    void presentCluster(session, repository.name).then((one) => setFound({ present: one }));
  }, [session, repository]);
  useEffect(() => {
    if (found === undefined) return;
    let isWanted = true;
    const replan = async (): Promise<void> => {
      const plan = await call(session, 'planImport', request);
      if (!isWanted) return;
      setPlanned({ plan, request });
      setFailure(undefined);
    };
    const wait = Object.keys(request.choice).length === 0 ? 0 : REPLAN_AFTER_MS;
    const timer = setTimeout(() => replan().catch((error) => setFailure(reasonOf(error))), wait);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [session, request, found]);
  const onSubmit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    setResult('running');
    try {
      let plan = planned?.request === request ? planned.plan : await call(session, 'planImport', request);
      // The plan holds if it was made for the cluster that gets the app. Added workers need the assumed labels too.
      const isOutdated =
        (present?.holds !== 'nothing' && replaces(plan) !== (emptied !== undefined)) ||
        (enlarges(plan) && plan.shortage?.apart);
      const isAlone = present !== undefined && (present.holds === 'nothing' || replaces(plan));
      if (present && replaces(plan) && plan.steps.length > 0) {
        const { options } = present;
        await emptyCluster(session, plan.shortage && enlarges(plan) ? enlarged(options, plan.shortage) : options);
        setReplaced(true);
      }
      if (isOutdated || isReplaced) plan = await call(session, 'planImport', { repository, choice });
      setPlanned({ plan, request });
      if (plan.steps.length === 0) return setResult(undefined);
      // The stage would otherwise be blank after the import, until the view's code has arrived. It reports a failure itself.
      void Promise.allSettled([loadPicture('apps')]);
      const done = await call(session, 'runImport', { plan });
      const fills = isAlone && plan.workloads.length > 0 && !isLoose(repository);
      const omissions = [...plan.omissions, ...done.refused];
      void rememberImport(
        session,
        { ...plan, omissions },
        fills ? { name: repository.name, options: present.options } : undefined,
      );
      // An app needs the room of the panels.
      preferences.setState({ dockOpen: false });
      const { imported = [] } = session.view.getState();
      // Earlier imports would push this one out of sight.
      const earlier = imported.map((key) => splitKey(key).namespace).filter((one) => !plan.namespaces.includes(one));
      const choices = Object.fromEntries(earlier.map((one) => [`namespace/${one}`, 'folded']));
      openView(session, 'apps');
      session.view.setState({ sheet: null, imported: [...imported, ...plan.workloads], choices });
      if (done.refused.length + done.unready.length + done.assumed.length === 0) close(session);
      else setResult(done);
    } catch (error) {
      setResult(undefined);
      setFailure(reasonOf(error as Error));
    }
  };
  const problem = failure !== undefined && (
    <p role="alert" className={parts.error}>
      {TEXT.failed(failure)}
    </p>
  );
  if (planned === undefined) return problem || <Busy text={TEXT.planning(Object.keys(repository.files).length)} />;
  const { plan } = planned;
  if (typeof result === 'object')
    return (
      <div className={styles.form}>
        <Outcome plan={plan} result={result} />
        <div className={`${parts.buttons} ${parts.stays}`}>
          <Button look="primary" onClick={() => close(session)}>
            {TEXT.showApp}
          </Button>
        </div>
      </div>
    );
  if (result === 'running') return <Busy text={TEXT.starting} />;
  const hasBadRelease = !RELEASE_NAME.test(choice.release || 'default');
  const isPlain = plan.manifests.length > 0;
  return (
    <form noValidate onSubmit={onSubmit} className={styles.form} aria-busy={planned.request !== request}>
      {plan.sources.length > 0 && <Choices plan={plan} choice={choice} onChoice={setChoice} />}
      {plan.steps.length > 0 && present && present.holds !== 'nothing' && (
        <div className={styles.needs}>
          <label>
            <input
              type="checkbox"
              checked={replaces(plan)}
              onChange={({ target: { checked } }) => {
                setWantsEmpty(checked);
                setWantsLarger(undefined);
              }}
            />
            <strong>{TEXT.empty}</strong>
            <span>
              {{ demo: TEXT.replacesDemo, import: TEXT.replacesImport, work: TEXT.replacesWork }[present.holds]}
            </span>
          </label>
        </div>
      )}
      <Plan plan={plan} choice={choice} onChoice={setChoice}>
        {plan.shortage && (
          <div className={styles.needs}>
            <p className={styles.verdict} data-tone="warn">
              <Icon name="warning" size={16} />
              {shortageOf(plan.shortage)}
            </p>
            {present && (
              <label>
                <input
                  type="checkbox"
                  checked={enlarges(plan)}
                  onChange={({ target: { checked } }) => setWantsLarger(checked)}
                />
                <strong>
                  {plan.shortage.apart
                    ? TEXT.moreNodes({ ...plan.shortage.enough, ...plan.shortage.apart })
                    : TEXT.larger(plan.shortage.enough)}
                </strong>
                <span>
                  {TEXT.newCluster} {present.holds === 'work' && TEXT.replacesWork}
                </span>
              </label>
            )}
          </div>
        )}
      </Plan>
      {problem}
      {plan.sources.length > 0 && (
        <div className={`${parts.buttons} ${parts.stays}`}>
          <Button onClick={() => (isPlain ? edit(session, repository, plan) : copy(session, repository, plan))}>
            {isPlain ? TEXT.edit : TEXT.onlyCopy}
          </Button>
          <Button type="submit" look="primary" disabled={plan.steps.length === 0 || hasBadRelease}>
            {TEXT.import}
          </Button>
        </div>
      )}
    </form>
  );
}

/** The manifests become the documents of one text. */
function edit(session: Session, { name, files }: Repository, { manifests }: ImportPlan): void {
  const documents = manifests.flatMap((path) => {
    const read = decodeFile(files[path] as string);
    const source = `# Source: ${path.replace(/[\r\n]/g, ' ')}\n`;
    return 'text' in read ? `${source}${read.text.replace(/^---[ \t]*\r?\n/, '').trimEnd()}\n` : [];
  });
  close(session);
  openEditorWith(session, documents.join('---\n'), name);
  showTab(session, 'yaml');
}

/** Of a large repository, only the folders of what is chosen. */
function copy(session: Session, repository: Repository, { chosen }: ImportPlan): void {
  const { name, files } = repository;
  const isSmall = Object.values(files).reduce((sum, text) => sum + text.length, 0) <= MOST_FILE_BYTES;
  const tops = chosen.sources.map((path) => path.split('/')[0] as string);
  const copied = Object.entries(files)
    .filter(([path]) => isSmall || tops.includes('.') || tops.includes(path.split('/')[0] as string))
    .map(([path, text]) => [isLoose(repository) ? path : `${name}/${path}`, text]);
  close(session);
  showTab(session, 'terminal');
  void attempt(session, { act: 'copyFiles', terminal: '1', files: Object.fromEntries(copied) });
  if (!session.playback.getState().playing) session.source.play();
}
