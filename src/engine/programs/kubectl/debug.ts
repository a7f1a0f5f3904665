import type { Container, Pod, SecurityContext } from '../../../model/api/generated/types.ts';
import { isFields } from '../../../model/api/unvalidated.ts';
import { fieldTypeOf } from '../../api/patch/field-type.ts';
import type { JsonObject } from '../../api/patch/json.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge-patch.ts';
import { parseYaml } from '../../api/yaml.ts';
import { absolute } from '../laptop/paths.ts';
import { type Run, random, readFile } from '../laptop/program.ts';
import { pairsOf } from './expose.ts';
import { wrong } from './failure.ts';
import { pathOf } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { containersOf, oneNamed, type PodContainer } from './pods.ts';
import { attachOrShowLog, untilPod } from './run.ts';

/** What each profile lets the container do. Source: staging/src/k8s.io/kubectl/pkg/cmd/debug/profiles.go */
const PROFILES: Readonly<Record<string, SecurityContext | undefined>> = {
  legacy: undefined,
  baseline: undefined,
  general: { capabilities: { add: ['SYS_PTRACE'] } },
  netadmin: { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } },
  sysadmin: { privileged: true },
  restricted: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
  },
};

/** Adds a container to a pod, to a copy of it, or to a node. Source: staging/src/k8s.io/kubectl/pkg/cmd/debug/debug.go */
export function* debug(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  const named = flags.dash < 0 ? args : args.slice(0, flags.dash);
  check(kubectl, named);
  const customized = yield* customProfile(kubectl);
  const found = yield* oneNamed(kubectl, named);
  const { kind } = found.object;
  if (kind !== 'Pod' && kind !== 'Node')
    throw wrong(`"${found.resource.group}/${found.resource.version}, Kind=${kind}" not supported by debug`);
  const name = flags.text('container') || (kind === 'Node' ? 'debugger' : yield* newName(kubectl));
  const container = containerFor(kubectl, name, kind);
  let pod: Pod;
  if (kind === 'Pod' && !flags.has('copy-to')) {
    const target = flags.has('target') && { targetContainerName: flags.text('target') };
    const body = {
      spec: {
        ephemeralContainers: [
          ...((found.object as Pod).spec.ephemeralContainers ?? []),
          { ...customized(container), ...target },
        ],
      },
    };
    const contentType = 'application/strategic-merge-patch+json';
    pod = yield* kubectl.call<Pod>({
      method: 'PATCH',
      path: `${pathOf(found)}/ephemeralcontainers`,
      contentType,
      body,
    });
  } else {
    const made =
      kind === 'Pod'
        ? copyOf(kubectl, found.object as Pod, container, customized)
        : yield* podOn(kubectl, found.name, container, customized);
    const path = `/api/v1/namespaces/${yield* kubectl.namespace()}/pods`;
    pod = yield* kubectl.call<Pod>({ method: 'POST', path, body: { apiVersion: 'v1', kind: 'Pod', ...made } });
    if (kind === 'Pod' && flags.isOn('replace'))
      yield* kubectl.call({ method: 'DELETE', path: pathOf(found), body: { gracePeriodSeconds: 0 } });
  }
  if (name !== '' && flags.isOn(flags.has('attach') ? 'attach' : 'stdin')) yield* attachWhenStarted(kubectl, pod, name);
  return 0;
}

function check(kubectl: Kubectl, named: readonly string[]): void {
  const { flags } = kubectl;
  if (!Object.hasOwn(PROFILES, flags.text('profile'))) throw wrong(`unknown profile: ${flags.text('profile')}`);
  if (!flags.has('copy-to')) {
    for (const flag of ['replace', 'same-node', 'set-image'])
      if (flags.has(flag)) throw wrong(`--${flag} may only be used with --copy-to.`);
    if (!flags.has('image')) throw wrong('you must specify --image when not using --copy-to.');
  } else if (!flags.has('image') && !flags.has('set-image') && flags.dash < 0)
    throw wrong('you must specify --image, --set-image or command arguments.');
  else if (flags.dash >= 0 && !flags.has('image') && !flags.has('container'))
    throw wrong('you must specify an existing container or a new image when specifying args.');
  else if (flags.has('target')) throw wrong('--target is incompatible with --copy-to. Use --share-processes instead.');
  if (named.length === 0 && !flags.has('filename')) throw wrong('NAME or filename is required for debug');
  if (flags.has('target') && !flags.isOn('quiet'))
    kubectl.out(
      `Targeting container "${flags.text('target')}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n`,
    );
  if (flags.isOn('tty') && !flags.isOn('stdin'))
    throw wrong('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.text('profile') === 'legacy')
    kubectl.err(
      kubectl.has('KubectlGeneralDebugProfile')
        ? '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".\n'
        : '--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example "--profile=general".\n',
    );
}

type Customize = (container: Container) => Container;

/** `--custom` names a patch for the debugging container. */
function* customProfile({ flags, invocation }: Kubectl): Run<Customize> {
  const file = flags.text('custom');
  if (file === '') return (container) => container;
  const text = yield* readFile(absolute(invocation, file));
  if (text === undefined)
    throw wrong(`must pass a container spec json file for custom profile: open ${file}: no such file or directory`);
  const patch = parseYaml(text).documents[0]?.value;
  if (!isFields(patch)) throw wrong(`${file} does not contain a valid container spec`);
  if (['name', 'command', 'image', 'lifecycle', 'volumeDevices'].some((field) => patch[field]))
    throw wrong('name, command, image, lifecycle and volume devices are not modifiable via custom profile');
  return (container) =>
    applyStrategicMergePatch(container as never, patch as JsonObject, fieldTypeOf('Container')) as never;
}

function* suffix(): Run<string> {
  const letters = 'bcdfghjklmnpqrstvwxz2456789';
  let text = '';
  while (text.length < 5) text += letters[Math.floor((yield* random()) * letters.length)];
  return text;
}

/** '' when no container is added. */
function* newName(kubectl: Kubectl): Run<string> {
  if (!kubectl.flags.has('image')) return '';
  const name = `debugger-${yield* suffix()}`;
  if (!kubectl.flags.isOn('quiet')) kubectl.out(`Defaulting debug container name to ${name}.\n`);
  return name;
}

function containerFor({ flags, args }: Kubectl, name: string, kind: 'Pod' | 'Node'): Container {
  const words = flags.dash < 0 ? [] : args.slice(flags.dash);
  const profile = flags.text('profile');
  const securityContext = kind === 'Node' && profile === 'general' ? undefined : PROFILES[profile];
  const env = flags.list('env').flatMap((pair) => Object.entries(pairsOf(pair)));
  return {
    name,
    stdin: flags.isOn('stdin'),
    tty: flags.isOn('tty'),
    ...(flags.has('image') && { image: flags.text('image') }),
    ...(flags.has('image-pull-policy') && { imagePullPolicy: flags.text('image-pull-policy') as 'Always' }),
    ...(words.length > 0 && (flags.isOn('arguments-only') ? { args: words } : { command: words, args: [] })),
    ...(env.length > 0 && { env: env.map(([key, value]) => ({ name: key, value })) }),
    ...(securityContext && { securityContext }),
  };
}

function copyOf({ flags }: Kubectl, { metadata, spec }: Pod, added: Container, customized: Customize): object {
  const isLegacy = flags.text('profile') === 'legacy';
  const images = flags.has('set-image') ? pairsOf(flags.list('set-image').join()) : {};
  const probes = isLegacy ? [] : ['liveness', 'readiness', 'startup'].filter((probe) => !flags.isOn(`keep-${probe}`));
  const containers = spec.containers.map((one) => ({
    ...one,
    ...Object.fromEntries(probes.map((probe) => [`${probe}Probe`, null])),
    image: images[one.name] ?? images['*'] ?? one.image,
    ...(one.name === added.name && changedContainer(one, added, flags.text('profile'))),
  }));
  const isNew = added.name !== '' && !containers.some(({ name }) => name === added.name);
  if (isNew && added.image === undefined) throw wrong('you must specify image when creating new container');
  const kept = (flag: string, value: unknown): unknown => (flags.isOn(flag) && value) || null;
  return {
    metadata: {
      name: flags.text('copy-to'),
      labels: kept('keep-labels', metadata.labels),
      annotations: kept('keep-annotations', metadata.annotations),
    },
    spec: {
      ...spec,
      containers: (isNew ? [...containers, added] : containers).map((one) =>
        one.name === added.name ? customized(one) : one,
      ),
      ephemeralContainers: null,
      initContainers: kept('keep-init-containers', spec.initContainers),
      nodeName: kept('same-node', spec.nodeName),
      ...((flags.has('share-processes') || !isLegacy) && { shareProcessNamespace: flags.isOn('share-processes') }),
    },
  };
}

/** The profiles that grant something add it to the container's own security context. */
function changedContainer({ securityContext: own }: Container, changes: Container, profile: string): Container {
  const granted = changes.securityContext;
  if (granted === undefined || profile === 'restricted') return changes;
  const add = [...(own?.capabilities?.add ?? []), ...(granted.capabilities?.add ?? [])];
  const capabilities = add.length > 0 && { capabilities: { ...own?.capabilities, add } };
  return { ...changes, securityContext: { ...own, ...granted, ...capabilities } };
}

function* podOn(kubectl: Kubectl, nodeName: string, container: Container, customized: Customize): Run<object> {
  const name = `node-debugger-${nodeName}-${yield* suffix()}`;
  if (!kubectl.flags.isOn('quiet'))
    kubectl.out(`Creating debugging pod ${name} with container ${container.name} on node ${nodeName}.\n`);
  const profile = kubectl.flags.text('profile');
  const sharesNamespaces = !['baseline', 'restricted'].includes(profile);
  const mountsRoot = sharesNamespaces && profile !== 'netadmin';
  const mounts = mountsRoot && { volumeMounts: [{ name: 'host-root', mountPath: '/host' }] };
  return {
    metadata: { name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec: {
      nodeName,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
      containers: [customized({ ...container, ...mounts })],
      ...(mountsRoot && { volumes: [{ name: 'host-root', hostPath: { path: '/' } }] }),
      ...(sharesNamespaces && { hostIPC: true, hostNetwork: true, hostPID: true }),
    },
  };
}

function* attachWhenStarted(kubectl: Kubectl, made: Pod, name: string): Run<void> {
  const stateIn = ({ status }: Pod) =>
    [...(status?.containerStatuses ?? []), ...(status?.ephemeralContainerStatuses ?? [])].find(
      (one) => one.name === name,
    )?.state;
  const pod = yield* untilPod(kubectl, made, (now) => {
    const { running, terminated, waiting } = stateIn(now) ?? {};
    if (waiting?.message && !kubectl.flags.isOn('quiet')) kubectl.warn(`container ${name}: ${waiting.message}`);
    return Boolean(running ?? terminated);
  });
  const chosen = containersOf(pod).find(({ container }) => container.name === name) as PodContainer;
  yield* attachOrShowLog(kubectl, pod, chosen, stateIn(pod)?.terminated !== undefined);
}
