import type { KubernetesObject } from '../../../model/api/object.ts';
import { matches, parseSelector } from '../../../model/api/selectors.ts';
import { remarksOn, writeFor } from '../api-client/apply.ts';
import { withLastApplied } from '../api-client/last-applied.ts';
import { type Run, sleep } from '../laptop/program.ts';
import { removeOne, untilGone } from './delete.ts';
import { Failure, failuresIn, refusalOf, throwAll, withoutFailures, wrong } from './failure.ts';
import { type Manifest, manifestEntries } from './files.ts';
import { pathOf } from './found.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { patchedHere } from './patch.ts';
import { nameOf, printerOf } from './print/printer.ts';
import { prune } from './prune.ts';
import { recorded } from './record.ts';
import { type DryRun, dryRunOf, writeQuery } from './writing.ts';

const MAX_RETRIES = 5;

interface Applied {
  readonly object: KubernetesObject;
  readonly done: string;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go */
export function* apply(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  if (args.length > 0) throw kubectl.usage(`Unexpected args: [${args.join(' ')}]`);
  if (!flags.has('filename') && !flags.has('kustomize')) throw wrong('must specify one of -f and -k');
  const dryRun = dryRunOf(kubectl);
  const isServerSide = flags.isOn('server-side');
  if (flags.isOn('force-conflicts') && !isServerSide) throw wrong('--force-conflicts only works with --server-side');
  if (dryRun === 'client' && isServerSide)
    throw wrong("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)");
  if (flags.isOn('prune') && !flags.isOn('all') && !flags.has('selector'))
    throw wrong(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    );
  const output = flags.text('output');
  const print = yield* printerOf(kubectl);
  const suffix = dryRun === 'none' ? '' : dryRun === 'client' ? ' (dry run)' : ' (server dry run)';
  const entries = yield* manifestEntries(kubectl);
  const failures = failuresIn(entries);
  const shown: KubernetesObject[] = [];
  const wanted = withoutFailures(entries).filter(isWanted(flags.text('selector')));
  if (wanted.length + failures.length === 0) throw wrong('no objects passed to apply');
  for (const manifest of wanted) {
    try {
      const { object, done } = isServerSide
        ? yield* applyOnServer(kubectl, manifest, dryRun)
        : yield* applyOne(kubectl, manifest, dryRun);
      if (print === undefined) kubectl.out(`${nameOf(object)} ${done}${suffix}\n`);
      else if (output === 'name') kubectl.out(print(object));
      shown.push(object);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      failures.push(error);
    }
  }
  const [only, ...more] = shown;
  const list = { apiVersion: 'v1', items: shown, kind: 'List', metadata: {} } as unknown as KubernetesObject;
  if (print !== undefined && output !== 'name' && only !== undefined)
    kubectl.out(print(more.length === 0 ? only : list));
  throwAll(failures);
  if (flags.isOn('prune')) yield* prune(kubectl, shown, dryRun);
  return 0;
}

function isWanted(text: string): (manifest: Manifest) => boolean {
  if (text === '') return () => true;
  const parsed = parseSelector(text);
  if ('error' in parsed) throw wrong(`the provided selector ${JSON.stringify(text)} is not valid: ${parsed.error}`);
  return ({ object }) => matches(parsed.selector, object.metadata.labels);
}

function* applyOne(kubectl: Kubectl, manifest: Manifest, dryRun: DryRun): Run<Applied> {
  const { resource, namespace, source } = manifest;
  const object = recorded(kubectl, manifest.object);
  const { name, generateName } = object.metadata ?? {};
  if (!name && generateName) throw wrong(`from ${generateName}: cannot use generate name with apply`);
  if (!name)
    throw wrong(
      `error when retrieving current configuration of:\nResource: "${resource.group}/${resource.version}, Resource=${resource.plural}", GroupVersionKind: "${resource.group}/${resource.version}, Kind=${resource.kind}"\nName: "", Namespace: ${JSON.stringify(namespace)}\nfrom server for: ${JSON.stringify(source)}: resource name may not be empty`,
    );
  const path = pathOf({ resource, namespace, name });
  for (let tries = 0; ; tries++) {
    const read = yield* kubectl.ask({ method: 'GET', path });
    if (read.status >= 400 && read.status !== 404) throw refusalOf(statusOf(read));
    const live = read.status === 404 ? undefined : (read.body as KubernetesObject);
    if (dryRun === 'client' && (live === undefined || !kubectl.has('KubectlMergedDryRun')))
      return live === undefined
        ? { object: withLastApplied(object, namespace), done: 'created' }
        : { object: live, done: 'configured' };
    for (const remark of live === undefined ? [] : remarksOn(live, live)) kubectl.err(`Warning: ${remark}\n`);
    const write = writeFor(object, namespace, live, resource);
    if ('verb' in write) {
      if (write.status !== undefined) throw wrong((write.status as { message: string }).message);
      return { object: live as KubernetesObject, done: 'unchanged' };
    }
    if (dryRun === 'client') {
      const type = write.contentType?.includes('strategic') ? 'strategic' : 'merge';
      return { object: patchedHere(live as KubernetesObject, type, write.body), done: 'configured' };
    }
    const query = writeQuery(kubectl, dryRun, 'kubectl-client-side-apply');
    const answer = yield* kubectl.ask({ ...write, query });
    if (answer.status < 400)
      return {
        object: answer.body as KubernetesObject,
        done: live === undefined && tries === 0 ? 'created' : 'configured',
      };
    if (
      answer.status === 422 &&
      live !== undefined &&
      tries === 0 &&
      kubectl.flags.isOn('force') &&
      dryRun === 'none'
    ) {
      const place = { resource, namespace, name };
      const gone = yield* removeOne(kubectl, place, { grace: -1, cascade: 'Background', dryRun, quiet: true });
      yield* untilGone(kubectl, [{ ...place, ...gone }]);
      continue;
    }
    if (answer.status !== 409 || live === undefined || tries >= MAX_RETRIES)
      throw refusalOf(statusOf(answer), `${live === undefined ? 'creating' : 'patching'} ${JSON.stringify(source)}`);
    if (tries > 0) yield* sleep(kubectl.invocation, 1000);
  }
}

const CONFLICT_ADVICE = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

function* applyOnServer(kubectl: Kubectl, manifest: Manifest, dryRun: DryRun): Run<Applied> {
  const { object, resource, namespace } = manifest;
  const { flags } = kubectl;
  const manager = flags.has('field-manager') ? undefined : 'kubectl';
  const query = { ...writeQuery(kubectl, dryRun, manager), force: String(flags.isOn('force-conflicts')) };
  const path = pathOf({ resource, namespace, name: object.metadata.name });
  const contentType = 'application/apply-patch+yaml';
  const answer = yield* kubectl.ask({ method: 'PATCH', path, query, contentType, body: object });
  if (answer.status === 409) throw wrong(`${statusOf(answer).message}\n${CONFLICT_ADVICE}`);
  if (answer.status >= 400) throw refusalOf(statusOf(answer));
  return { object: answer.body as KubernetesObject, done: 'serverside-applied' };
}
