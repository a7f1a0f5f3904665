import type { Container, PodSpec } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { kindOf } from '../../api/kinds/index.ts';
import { matchesPattern } from '../../os/shell/regex.ts';
import type { JsonMap } from '../api-client/patch-type.ts';
import { threeWayPatch } from '../api-client/three-way-patch.ts';
import type { Run } from '../laptop/program.ts';
import { Failure, throwAll, wrong } from './failure.ts';
import { type Found, objectsFound, pathOf } from './found.ts';
import { limitsOf } from './generate/policies.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { parsePairs, splitPairs } from './pairs.ts';
import { recorded } from './record.ts';
import { dryRunOf, reporterOf, writeQuery } from './writing.ts';

/** What one of the commands does to a pod's spec, wherever in an object it stands. */
export interface Change {
  readonly named: readonly string[];
  /** As in `deployment.apps/web image updated`. */
  readonly done: string;
  /** What is patched, as an error names it. */
  readonly what: string;
  /** What it adds to `problems` is reported at the end, and does not keep the object from being patched. */
  change(object: KubernetesObject, found: Found, problems: Failure[]): KubernetesObject;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/set/set_image.go */
export function* setImage(kubectl: Kubectl): Run {
  const { named, pairs } = splitPairs(kubectl.args, 'image');
  const { set: images } = parsePairs(pairs, 'image', false);
  if (named.length === 0 && !kubectl.flags.has('filename') && !kubectl.flags.has('kustomize'))
    throw wrong('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  if (pairs.length === 0) throw wrong('at least one image update is required');
  if (pairs.length > 1 && '*' in images)
    throw wrong(
      'all containers are already specified by *, but saw more than one container_name=container_image pairs',
    );
  return yield* changeAll(kubectl, {
    named,
    done: 'image updated',
    what: 'image update to pod template',
    change: (object, _found, problems) =>
      changePodSpec(object, (spec) => {
        const names = [...(spec.initContainers ?? []), ...spec.containers].map(({ name }) => name);
        for (const name of Object.keys(images))
          if (name !== '*' && !names.includes(name))
            problems.push(wrong(`error: unable to find container named ${JSON.stringify(name)}`));
        return withContainers(spec, (container) => ({
          ...container,
          image: images[container.name] ?? images['*'] ?? container.image,
        }));
      }),
  });
}

/** Source: pkg/cmd/set/set_resources.go */
export function* setResources(kubectl: Kubectl): Run {
  const { flags } = kubectl;
  const limits = limitsOf(flags.text('limits'));
  const requests = limitsOf(flags.text('requests'));
  if (!flags.has('limits') && !flags.has('requests'))
    throw wrong('you must specify an update to requests or limits (in the form of --requests/--limits)');
  const isMeant = containerFilter(flags.text('containers'));
  return yield* changeAll(kubectl, {
    named: kubectl.args,
    done: 'resource requirements updated',
    what: 'resources update to pod template',
    change: (object) =>
      changePodSpec(object, (spec) => {
        if (!spec.containers.some(isMeant) && !spec.initContainers?.some(isMeant))
          throw wrong(`error: unable to find container named ${flags.text('containers')}`);
        return withContainers(spec, (container) => {
          if (!isMeant(container)) return container;
          const { resources = {} } = container;
          const own = {
            ...resources,
            ...(flags.has('limits') && { limits: { ...resources.limits, ...limits } }),
            ...(flags.has('requests') && { requests: { ...resources.requests, ...requests } }),
          };
          return { ...container, resources: own } as Container;
        });
      }),
  });
}

/** `*`, a name, or a pattern with `*`. */
export function containerFilter(text: string): (container: { readonly name: string }) => boolean {
  const pattern = text.replace(/[?[\\]/g, '\\$&');
  return ({ name }) => matchesPattern(name, pattern);
}

export const withContainers = (spec: PodSpec, change: (container: Container) => Container): PodSpec => ({
  ...spec,
  containers: spec.containers.map(change),
  ...(spec.initContainers && { initContainers: spec.initContainers.map(change) }),
});

interface Templated extends KubernetesObject {
  readonly spec: { readonly template?: { readonly spec: PodSpec }; readonly jobTemplate?: Templated };
}

/** Among several errors, an empty line follows it. */
export function objectProblem({ kind, metadata }: KubernetesObject, why: string): Failure {
  const message = `error: ${kind.toLowerCase()}s/${metadata.name} ${why}`;
  return new Failure(message, 1, undefined, `${message}\n`);
}

/** Changes the spec of the pods that an object makes, or of the pod itself. */
export function changePodSpec(object: KubernetesObject, change: (spec: PodSpec) => PodSpec): KubernetesObject {
  const { spec } = object as Templated;
  if (object.kind === 'Pod') return { ...object, spec: change(spec as unknown as PodSpec) } as KubernetesObject;
  if (spec?.jobTemplate !== undefined)
    return { ...object, spec: { ...spec, jobTemplate: changePodSpec(spec.jobTemplate, change) } } as KubernetesObject;
  if (spec?.template === undefined)
    throw objectProblem(object, `the object is not a pod or does not have a pod template: *v1.${object.kind}`);
  const template = { ...spec.template, spec: change(spec.template.spec) };
  return { ...object, spec: { ...spec, template } } as KubernetesObject;
}

/** Patches every object that is named, where the change makes a difference. */
export function* changeAll(kubectl: Kubectl, { named, done, what, change }: Change): Run {
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const isRollout = kubectl.command.startsWith('rollout');
  const { list, failure } = yield* objectsFound(kubectl, named, { allowsAll: isRollout });
  // The commands of `set` change nothing unless they find every object, except for `set selector`.
  if (failure !== undefined && !isRollout && kubectl.command !== 'set selector') throw failure;
  if (isRollout && list.length === 0 && failure === undefined)
    kubectl.err(`No resources found in ${yield* kubectl.namespace()} namespace.\n`);
  const failures = failure === undefined ? [] : [failure];
  for (const one of list) {
    try {
      const after = recorded(kubectl, change(one.object, one, failures));
      const body = patchBetween(one, after);
      if (body === undefined) continue;
      if (dryRun === 'client') {
        report(after, done);
        continue;
      }
      const { fieldValidation: _, ...query } = writeQuery(kubectl, dryRun);
      const contentType = 'application/strategic-merge-patch+json';
      const answer = yield* kubectl.ask({ method: 'PATCH', path: pathOf(one), query, contentType, body });
      if (answer.status >= 400)
        throw wrong(
          `failed to patch${what && ` ${what}`}${what.startsWith('resources') ? '' : ':'} ${statusOf(answer).message}`,
        );
      report(answer.body as KubernetesObject, done);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      failures.push(error);
    }
  }
  throwAll(failures);
  return 0;
}

/** The strategic merge patch from what the server has to what it shall have; undefined: nothing changes. */
export function patchBetween({ object }: Pick<Found, 'object'>, after: KubernetesObject): object | undefined {
  const before = object as unknown as JsonMap;
  return threeWayPatch(kindOf(object) ? object.kind : '', before, after as unknown as JsonMap, before);
}
