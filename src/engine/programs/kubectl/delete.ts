import type { KubernetesObject } from '../../../model/api/object.ts';
import { nextOrLine, type Run } from '../laptop/program.ts';
import { collectionOf, type Resource, singularName } from './discovery.ts';
import { Failure, visitAll, withoutFailures, wrong } from './failure.ts';
import { namedManifestEntries } from './files.ts';
import { listOf, objectName } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { sendRaw } from './raw.ts';
import { targetsOf } from './targets.ts';
import { follow } from './waiting.ts';
import { type DryRun, dryRunOf } from './writing.ts';

const WEEK_MS = 168 * 3_600_000;

interface Doomed {
  readonly resource: Resource;
  readonly namespace: string;
  readonly name: string;
  readonly source?: string;
}

/** How something is deleted. */
export interface Deletion {
  /** In seconds; negative: as long as the object itself asks for. */
  readonly grace: number;
  readonly cascade: string;
  readonly dryRun: DryRun;
  readonly quiet?: boolean;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/delete/delete.go */
export function* remove(kubectl: Kubectl): Run {
  const { flags } = kubectl;
  if (flags.has('raw')) return yield* sendRaw(kubectl, 'DELETE');
  const output = flags.text('output');
  if (output !== '' && output !== 'name')
    throw wrong(`unexpected -o output mode: ${output}. We only support '-o name'`);
  const deletion = { grace: graceOf(kubectl), cascade: cascadeOf(kubectl), dryRun: dryRunOf(kubectl) };
  const entries = yield* doomedOf(kubectl);
  const doomed = withoutFailures(entries);
  if (flags.isOn('interactive') && !(yield* isConfirmed(kubectl, doomed))) return 0;
  if (deletion.grace === 0 && flags.isOn('force'))
    kubectl.warn(
      'Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
    );
  if (flags.has('namespace') && doomed.some(({ resource }) => !resource.namespaced))
    kubectl.warn('deleting cluster-scoped resources, not scoped to the provided namespace');
  const ignores = flags.isOn('ignore-not-found') || isPicked(kubectl);
  const deleted: (Doomed & { readonly uid?: string })[] = [];
  yield* visitAll(entries, function* (one) {
    try {
      deleted.push({ ...one, ...(yield* removeOne(kubectl, one, deletion)) });
    } catch (error) {
      if (!(ignores && error instanceof Failure && error.isNotFound)) throw error;
    }
  });
  if (doomed.length === 0) kubectl.out('No resources found\n');
  if (flags.isOn('wait') && deletion.dryRun === 'none') yield* untilGone(kubectl, deleted);
  return 0;
}

const isPicked = ({ flags }: Kubectl): boolean =>
  flags.isOn('all') || flags.has('selector') || flags.has('field-selector');

function graceOf({ flags }: Kubectl): number {
  const given = flags.number('grace-period') ?? -1;
  const isForced = flags.isOn('force');
  if (flags.isOn('now')) {
    if (given !== -1) throw wrong('--now and --grace-period cannot be specified together');
    return 1;
  }
  if (isForced && given > 0) throw wrong('--force and --grace-period greater than 0 cannot be specified together');
  if (given === 0 && !isForced) return 1;
  return isForced && given < 0 ? 0 : given;
}

const CASCADES: Readonly<Record<string, string>> = {
  background: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
};

export function cascadeOf(kubectl: Kubectl): string {
  const text = kubectl.flags.text('cascade') || 'background';
  if (text === 'true' || text === 'false') {
    const instead = text === 'true' ? 'background' : 'orphan';
    kubectl.err(
      `warning: --cascade=${text} is deprecated (boolean value) and can be replaced with --cascade=${instead}.\n`,
    );
    return CASCADES[instead] as string;
  }
  const found = CASCADES[text];
  if (found === undefined)
    throw wrong(`invalid cascade value (${text}). Must be "background", "foreground", or "orphan"`);
  return found;
}

/** What is to go, by name: selectors are looked up. */
function* doomedOf(kubectl: Kubectl): Run<readonly (Doomed | Failure)[]> {
  const { flags } = kubectl;
  if (flags.has('filename') || flags.has('kustomize'))
    return (yield* namedManifestEntries(kubectl)).map((one) => {
      if (one instanceof Failure) return one;
      const { object, ...place } = one;
      return { ...place, name: object.metadata.name };
    });
  const doomed: (Doomed | Failure)[] = [];
  for (const { resource, namespace, name } of (yield* targetsOf(kubectl, kubectl.args)).list) {
    if (name !== undefined) {
      doomed.push({ resource, namespace, name });
      continue;
    }
    const listed = yield* listOf(kubectl, resource, namespace);
    if (listed instanceof Failure) doomed.push(listed);
    else
      for (const { metadata } of listed.items)
        doomed.push({ resource, namespace: metadata.namespace ?? '', name: metadata.name });
  }
  return doomed;
}

function* isConfirmed(kubectl: Kubectl, doomed: readonly Doomed[]): Run<boolean> {
  kubectl.out('You are about to delete the following ');
  kubectl.out(`${doomed.length} resource(s):\n`);
  for (const { resource, name } of doomed) kubectl.out(`${singularName(resource)}/${name}\n`);
  kubectl.out('Do you want to continue? (y/N): ');
  const { input } = kubectl.invocation;
  const answer = input === undefined ? yield* nextOrLine() : ({ type: 'line', text: input.split('\n')[0] } as const);
  if (answer.type === 'line' && /^y(es)?$/i.test(answer.text ?? '')) return true;
  kubectl.out('deletion is cancelled\n');
  return false;
}

/** Deletes one object, and says so; gives the uid that it had. */
export function* removeOne(kubectl: Kubectl, one: Doomed, deletion: Deletion): Run<{ uid?: string }> {
  const { resource, namespace, name, source } = one;
  const { grace, cascade, dryRun, quiet } = deletion;
  const tell = (): void => {
    if (quiet) return;
    const done = grace === 0 ? 'force deleted' : 'deleted';
    const from = resource.namespaced ? ` from ${namespace} namespace` : '';
    const suffix = dryRun === 'none' ? '' : dryRun === 'client' ? ' (dry run)' : ' (server dry run)';
    const kind = singularName(resource);
    if (kubectl.flags.text('output') === 'name') kubectl.out(`${kind}/${name}\n`);
    else kubectl.out(`${kind} ${JSON.stringify(name)} ${done}${from}${suffix}\n`);
  };
  if (dryRun === 'client') {
    tell();
    return {};
  }
  const body = {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    ...(grace >= 0 && { gracePeriodSeconds: grace }),
    propagationPolicy: cascade,
  };
  const query = dryRun === 'server' ? { dryRun: 'All' } : undefined;
  const path = `${collectionOf(resource, namespace)}/${name}`;
  const call = { method: 'DELETE', path, body, ...(query && { query }) } as const;
  const answer = yield* kubectl.call<{ details?: { uid?: string }; metadata?: { uid?: string } }>(
    call,
    source && `deleting ${JSON.stringify(source)}`,
  );
  tell();
  const uid = answer.details?.uid ?? answer.metadata?.uid;
  return uid === undefined ? {} : { uid };
}

/** One after another: until it is not there, or another one of that name is. */
export function* untilGone(kubectl: Kubectl, gone: readonly (Doomed & { readonly uid?: string })[]): Run<void> {
  const timeout = kubectl.flags.duration('timeout') || WEEK_MS;
  const end = kubectl.invocation.now() + timeout;
  for (const one of gone) {
    const left = Math.max(0, end - kubectl.invocation.now());
    const isGone = (object: KubernetesObject | undefined): true | undefined =>
      object === undefined || (one.uid !== undefined && object.metadata.uid !== one.uid) ? true : undefined;
    if ((yield* follow(kubectl, one, isGone, left)) === undefined)
      throw wrong(`timed out waiting for the condition on ${objectName(one)}`);
  }
}
