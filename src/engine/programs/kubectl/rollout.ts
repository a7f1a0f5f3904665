import type { PodSpec } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { LAST_APPLIED } from '../../../model/dump/written.ts';
import { deepEqual, without } from '../../api/share.ts';
import { toRFC3339 } from '../../api/time.ts';
import type { Run } from '../laptop/program.ts';
import { at, numberAt } from './describe/at.ts';
import { podTemplate, selectorLine } from './describe/pod-parts.ts';
import { DescribeWriter } from './describe/sheet.ts';
import { REVISION } from './describe/workloads.ts';
import { fullName } from './discovery.ts';
import { type Failure, visitAll, wrong } from './failure.ts';
import { type Found, objectName, objectsFound, pathOf } from './found.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { align, DESCRIBE_TABS } from './print/tab-writer.ts';
import { CHANGE_CAUSE } from './record.ts';
import { changeAll } from './set.ts';
import { dryRunOf, reporterOf } from './writing.ts';

const WITH_HISTORY = ['Deployment', 'DaemonSet', 'StatefulSet'];
const HASH = 'pod-template-hash';

interface Template {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>>; readonly [field: string]: unknown };
  readonly spec: PodSpec;
}

/** One state that a workload once had. */
interface Revision {
  readonly number: number;
  readonly template: Template;
  readonly annotations: Readonly<Record<string, string>>;
  /** What brings it back, where that is a patch of its own. */
  readonly patch?: object;
}

/** Source: staging/src/k8s.io/kubectl/pkg/polymorphichelpers/history.go */
function* revisionsOf(kubectl: Kubectl, { object, namespace }: Found): Run<readonly Revision[]> {
  const isDeployment = object.kind === 'Deployment';
  const path = `/apis/apps/v1/namespaces/${namespace}/${isDeployment ? 'replicasets' : 'controllerrevisions'}`;
  const labelSelector = selectorLine(at(object, 'spec.selector'));
  const { items } = yield* kubectl.get<{ items: readonly KubernetesObject[] }>(path, { labelSelector });
  const own = items.filter(({ metadata }) =>
    metadata.ownerReferences?.some(({ uid, controller }) => controller && uid === object.metadata.uid),
  );
  return own
    .map((entry) => {
      const { annotations = {} } = entry.metadata;
      if (isDeployment)
        return {
          number: Number(annotations[REVISION] ?? 0),
          template: at<Template>(entry, 'spec.template') as Template,
          annotations,
        };
      const patch = at<object>(entry, 'data') as object;
      return {
        number: numberAt(entry, 'revision'),
        template: at<Template>(patch, 'spec.template') as Template,
        annotations,
        patch,
      };
    })
    .sort((a, b) => a.number - b.number);
}

function* workloads(kubectl: Kubectl): Run<readonly (Found | Failure)[]> {
  const { flags, args } = kubectl;
  if (args.length === 0 && !flags.has('filename') && !flags.has('kustomize'))
    throw wrong('required resource not specified');
  return (yield* objectsFound(kubectl, args, { allowsAll: true })).entries;
}

export function* rolloutHistory(kubectl: Kubectl): Run {
  const { flags, invocation } = kubectl;
  const wanted = flags.number('revision') ?? 0;
  if (wanted < 0) throw wrong(`revision must be a positive integer: ${wanted}`);
  const report = yield* reporterOf(kubectl, 'none');
  yield* visitAll(yield* workloads(kubectl), function* (one) {
    checkHistory(one, 'history');
    const revisions = yield* revisionsOf(kubectl, one);
    if (wanted === 0) {
      const lines = revisions.map(({ number, annotations }) => `${number}\t${annotations[CHANGE_CAUSE] || '<none>'}\n`);
      const table = align(`REVISION\tCHANGE-CAUSE\n${lines.join('')}`, DESCRIBE_TABS);
      report(one.object, `\n${revisions.length === 0 ? 'No rollout history found.' : table}`);
      return;
    }
    const revision = revisions.find(({ number }) => number === wanted);
    if (revision === undefined) throw wrong('unable to find the specified revision');
    const sheet = new DescribeWriter(invocation.now(), invocation.version);
    podTemplate(sheet, annotated(revision));
    const shown = flags.has('output') ? ({ ...one.object, spec: revision.template } as KubernetesObject) : one.object;
    report(shown, `with revision #${wanted}\n${sheet.raw}`);
  });
  return 0;
}

function checkHistory({ resource: { kind, group } }: Found, what: string): void {
  if (!WITH_HISTORY.includes(kind))
    throw wrong(
      `error retrieving ${what} for "${kind}${group && `.${group}`}", no visitor method exists for {${group} ${kind}}`,
    );
}

/** Why it was made stands among the annotations of its template. */
function annotated({ template, annotations }: Revision): Template {
  const cause = annotations[CHANGE_CAUSE];
  if (!cause) return template;
  const own = template.metadata?.annotations as Readonly<Record<string, string>> | undefined;
  return { ...template, metadata: { ...template.metadata, annotations: { ...own, [CHANGE_CAUSE]: cause } } };
}

/** Annotations of a Deployment that are its own, whatever revision it goes back to. */
const OWN = [
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
];

/** Source: pkg/polymorphichelpers/rollback.go */
export function* rolloutUndo(kubectl: Kubectl): Run {
  const { flags, invocation } = kubectl;
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const wanted = flags.number('to-revision') ?? 0;
  yield* visitAll(yield* workloads(kubectl), function* (one) {
    if (kubectl.has('KubectlUndoWarning') && one.object.metadata.annotations?.[LAST_APPLIED] !== undefined)
      kubectl.err(
        `Warning: resource ${objectName(one)} was previously managed with 'kubectl apply'. Rolling back will not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n`,
      );
    checkHistory(one, 'rollbacker');
    const { object } = one;
    const revisions = yield* revisionsOf(kubectl, one);
    if (wanted === 0 && revisions.length < 2)
      throw wrong(
        object.kind === 'Deployment'
          ? `no rollout history found for deployment ${JSON.stringify(object.metadata.name)}`
          : 'no last revision to roll back to',
      );
    const revision = wanted === 0 ? revisions.at(-2) : revisions.find(({ number }) => number === wanted);
    if (revision === undefined) throw wrong(`unable to find specified revision ${wanted} in history`);
    if (dryRun === 'client') {
      const sheet = new DescribeWriter(invocation.now(), invocation.version);
      podTemplate(sheet, revision.template);
      report(object, object.kind === 'Deployment' ? sheet.raw : `will roll back to ${sheet.raw}`);
      return;
    }
    if (at(object, 'spec.paused'))
      throw wrong(
        "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
      );
    if (deepEqual(withoutHash(revision.template), withoutHash(at<Template>(object, 'spec.template') as Template))) {
      report(object, `skipped rollback (current template already matches revision ${wanted})`);
      return;
    }
    const query = dryRun === 'server' && { query: { dryRun: 'All' } };
    const answer = yield* kubectl.ask({ method: 'PATCH', path: pathOf(one), ...query, ...rollback(object, revision) });
    if (answer.status >= 400) throw wrong(`failed restoring revision ${wanted}: ${statusOf(answer).message}`);
    report(object, 'rolled back');
  });
  return 0;
}

function withoutHash(template: Template): Template {
  const { labels = {}, ...metadata } = template.metadata ?? {};
  return { ...template, metadata: { ...metadata, labels: without(labels, HASH) } };
}

function rollback({ metadata }: KubernetesObject, { template, annotations, patch }: Revision) {
  if (patch !== undefined) return { contentType: 'application/strategic-merge-patch+json', body: patch };
  const kept = OWN.filter((name) => metadata.annotations?.[name] !== undefined);
  const all = {
    ...Object.fromEntries(kept.map((name) => [name, metadata.annotations?.[name]])),
    ...Object.fromEntries(Object.entries(annotations).filter(([name]) => !OWN.includes(name))),
  };
  const body = [
    { op: 'replace', path: '/spec/template', value: withoutHash(template) },
    { op: 'replace', path: '/metadata/annotations', value: all },
  ];
  return { contentType: 'application/json-patch+json', body };
}

const RESTARTED = 'kubectl.kubernetes.io/restartedAt';

/** `rollout restart`, `pause` and `resume`. Source: pkg/polymorphichelpers/objectrestarter.go, objectpauser.go */
export function* rolloutChange(kubectl: Kubectl): Run {
  const { command, args, invocation } = kubectl;
  const verb = command.split(' ')[1] as 'restart' | 'pause' | 'resume';
  if (args.length === 0 && !kubectl.flags.has('filename') && !kubectl.flags.has('kustomize'))
    throw wrong('required resource not specified');
  const done = { restart: 'restarted', pause: 'paused', resume: 'resumed' }[verb];
  return yield* changeAll(kubectl, {
    named: args,
    done,
    what: '',
    change: (object, { resource }) => {
      const spec = at<Record<string, unknown>>(object, 'spec') ?? {};
      const called = `error: ${fullName(resource)} ${JSON.stringify(object.metadata.name)}`;
      if (verb !== 'restart') {
        if (object.kind !== 'Deployment')
          throw wrong(`${called} ${verb === 'pause' ? 'pausing' : 'resuming'} is not supported`);
        if ((verb === 'pause') === (spec.paused === true))
          throw wrong(`${called} is ${verb === 'pause' ? 'already' : 'not'} paused`);
        return {
          ...object,
          spec: verb === 'pause' ? { ...spec, paused: true } : without(spec, 'paused'),
        } as KubernetesObject;
      }
      if (spec.paused) throw wrong(`${called} can't restart paused deployment (run rollout resume first)`);
      const template = at<Template>(object, 'spec.template');
      if (template === undefined || !WITH_HISTORY.includes(object.kind))
        throw wrong(`${called} restarting is not supported`);
      const old = template.metadata?.annotations as Readonly<Record<string, string>> | undefined;
      const annotations = { ...old, [RESTARTED]: toRFC3339(invocation.now()) };
      if (deepEqual(old, annotations))
        throw wrong(
          `failed to create patch for ${object.metadata.name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
        );
      const changed = { ...template, metadata: { ...template.metadata, annotations } };
      return { ...object, spec: { ...spec, template: changed } } as KubernetesObject;
    },
  });
}
