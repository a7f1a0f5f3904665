import type { Container, EnvVar } from '../../../model/api/generated/types.ts';
import { checkEnvVarName } from '../../../model/api/names.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { decodeBase64 } from '../../api/base64.ts';
import type { Run } from '../laptop/program.ts';
import { at } from './describe/at.ts';
import { wrong } from './failure.ts';
import { objectsFound } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { changeAll, changePodSpec, containerFilter, objectProblem, withContainers } from './set.ts';

interface Change {
  readonly added: readonly EnvVar[];
  readonly removed: readonly string[];
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/set/set_env.go */
export function* setEnv(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  const isVariable = (arg: string): boolean => /^[^=]+=/.test(arg) || arg.endsWith('-');
  const first = args.findIndex(isVariable);
  const named = first < 0 ? args : args.slice(0, first);
  const given = first < 0 ? [] : args.slice(first);
  if (!given.every(isVariable))
    throw wrong(`all resources must be specified before environment changes: ${args.join(' ')}`);
  if (named.length === 0 && !flags.has('filename'))
    throw wrong('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  if (flags.has('keys') && !flags.has('from'))
    throw wrong('when specifying --keys, a configmap or secret must be provided with --from');
  const typed = readChange(kubectl, [...flags.texts('env'), ...given]);
  const added = [...typed.added, ...(yield* variablesFrom(kubectl))].map((variable) => ({
    ...variable,
    name: flags.text('prefix') + variable.name,
  }));
  const change = { added, removed: typed.removed };
  if (flags.isOn('list')) return yield* list(kubectl, named, change);
  if (added.length === 0 && given.length === 0) throw wrong('at least one environment variable must be provided');
  return yield* changeAll(kubectl, {
    named,
    done: 'env updated',
    what: 'env update to pod template',
    change: (object) => changed(kubectl, object, change, () => {}),
  });
}

function readChange({ invocation }: Kubectl, texts: readonly string[]): Change {
  const added: EnvVar[] = [];
  const removed: string[] = [];
  const lines = texts.flatMap((text) => (text === '-' ? (invocation.input ?? '').split('\n').filter(Boolean) : [text]));
  for (const line of lines) {
    const equals = line.indexOf('=');
    if (equals < 0 && line.endsWith('-')) {
      removed.push(line.slice(0, -1));
      continue;
    }
    if (equals < 0) throw wrong(`unknown environment variable: ${line}`);
    const name = line.slice(0, equals);
    const problems = checkEnvVarName(name);
    if (problems.length > 0) throw wrong(`${JSON.stringify(name)} is not a valid key name: ${problems.join(';')}`);
    added.push({ name, value: line.slice(equals + 1) });
  }
  if (removed.some((name) => added.some((variable) => variable.name === name)))
    throw wrong('can not both modify and remove the same environment variable in the same command');
  return { added, removed };
}

/** `--from configmap/settings`: one variable for each key. */
function* variablesFrom(kubectl: Kubectl): Run<readonly EnvVar[]> {
  const { flags } = kubectl;
  if (!flags.has('from')) return [];
  const { list, failure } = yield* objectsFound(kubectl, [flags.text('from')]);
  if (failure !== undefined) throw failure;
  return list.flatMap(({ object }) => {
    const kind = { ConfigMap: 'configMapKeyRef', Secret: 'secretKeyRef' }[object.kind];
    if (kind === undefined) throw wrong('unsupported resource specified in --from');
    const wanted = flags.list('keys');
    const keys = Object.keys(at(object, 'data') ?? {}).filter((key) => wanted.length === 0 || wanted.includes(key));
    return keys.map((key) => {
      const name = key.replace(/\W/g, '_').toUpperCase();
      if (name !== key) kubectl.warn(`key ${key} transferred to ${name}`);
      return { name, valueFrom: { [kind]: { key, name: object.metadata.name } } } as EnvVar;
    });
  });
}

function changed(
  kubectl: Kubectl,
  object: KubernetesObject,
  { added, removed }: Change,
  look: (container: Container) => void,
): KubernetesObject {
  const { flags } = kubectl;
  const pattern = flags.text('containers');
  const isMeant = containerFilter(pattern);
  return changePodSpec(object, (spec) => {
    if (![...spec.containers, ...(spec.initContainers ?? [])].some(isMeant))
      kubectl.warn(`${object.kind}/${object.metadata.name} does not have any containers matching "${pattern}"`);
    return withContainers(spec, (container) => {
      if (!isMeant(container)) return container;
      const { env = [] } = container;
      const clash = env.find((old) => added.some(({ name, value }) => old.name === name && old.value !== value));
      if (clash && !flags.isOn('overwrite'))
        throw objectProblem(
          object,
          `'${clash.name}' already has a value (${clash.value ?? ''}), and --overwrite is false`,
        );
      const kept = env
        .filter(({ name }) => !removed.includes(name))
        .map((old) => added.findLast(({ name }) => name === old.name) ?? old);
      const all = [...kept, ...added.filter(({ name }) => !env.some((old) => old.name === name))];
      const after: Container = { ...container, env: all };
      look(after);
      return all.length === 0 && container.env === undefined ? container : after;
    });
  });
}

function* list(kubectl: Kubectl, named: readonly string[], change: Change): Run {
  const { list: found, failure } = yield* objectsFound(kubectl, named);
  if (failure !== undefined) throw failure;
  for (const { object, namespace } of found) {
    const containers: Container[] = [];
    changed(kubectl, object, change, (container) => containers.push(container));
    for (const { name, env = [] } of containers) {
      kubectl.out(`# ${object.kind} ${object.metadata.name}, container ${name}\n`);
      for (const { name: key, value = '', valueFrom } of env) {
        const text = valueFrom ? yield* resolved(kubectl, namespace, valueFrom) : value;
        kubectl.out(valueFrom && text === undefined ? `# ${key} from ${sourceOf(valueFrom)}\n` : `${key}=${text}\n`);
      }
    }
  }
  return 0;
}

/** What `--resolve` finds in a ConfigMap or a Secret. */
function* resolved(
  kubectl: Kubectl,
  namespace: string,
  from: NonNullable<EnvVar['valueFrom']>,
): Run<string | undefined> {
  const { configMapKeyRef, secretKeyRef } = from;
  const reference = configMapKeyRef ?? secretKeyRef;
  if (!reference || !kubectl.flags.isOn('resolve')) return undefined;
  const path = `/api/v1/namespaces/${namespace}/${secretKeyRef ? 'secrets' : 'configmaps'}/${reference.name}`;
  const text = at<Record<string, string>>((yield* kubectl.ask({ method: 'GET', path })).body, 'data')?.[reference.key];
  return secretKeyRef && text ? decodeBase64(text) : text;
}

function sourceOf({ configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: NonNullable<EnvVar['valueFrom']>) {
  if (configMapKeyRef) return `configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}`;
  if (secretKeyRef) return `secret ${secretKeyRef.name}, key ${secretKeyRef.key}`;
  if (fieldRef) return `field path ${fieldRef.fieldPath}`;
  const { containerName, resource } = resourceFieldRef ?? { resource: '' };
  return `resource field ${containerName ? `${containerName}/` : ''}${resource}`;
}
