import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { gitVersionOf, minorOf, nearestVersion } from '../../../model/versions/releases.ts';
import { goJson } from '../../api/go-json.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import type { Run } from '../laptop/program.ts';
import { fullName, groupVersion, type Resource, resources } from './discovery.ts';
import { wrong } from './failure.ts';
import type { Kubectl } from './kubectl.ts';
import { align, GET_TABS } from './print/tab-writer.ts';

interface VersionInfo {
  readonly gitVersion: string;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/version/version.go */
export function* version(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  if (args.length > 0) throw wrong(`extra arguments: [${args.join(' ')}]`);
  const output = flags.text('output');
  if (!['', 'yaml', 'json'].includes(output)) throw wrong("--output must be 'yaml' or 'json'");
  const gitVersion = gitVersionOf(kubectl.invocation.version);
  const minor = minorOf(gitVersion);
  const nearest = nearestVersion(gitVersion);
  if (minor !== minorOf(nearest))
    kubectl.err(`${OWN_PREFIX}kubectl ${gitVersion} is not modelled; it behaves like ${nearest}\n`);
  const kustomizeVersion = kubectl.has('KubectlKustomize58') ? 'v5.8.1' : 'v5.7.1';
  const known = flags.isOn('client') ? undefined : yield* kubectl.ask({ method: 'GET', path: '/version' });
  const server = known?.body as VersionInfo | undefined;
  const all = {
    clientVersion: { ...server, major: '1', minor: String(minor), gitVersion },
    kustomizeVersion,
    ...(server && { serverVersion: server }),
  };
  if (output === 'json') kubectl.out(`${goJson(all, 2)}\n`);
  else if (output === 'yaml') kubectl.out(`${goYaml(all)}\n`);
  else {
    kubectl.out(`Client Version: ${gitVersion}\nKustomize Version: ${kustomizeVersion}\n`);
    if (server !== undefined) kubectl.out(`Server Version: ${server.gitVersion}\n`);
  }
  const serverMinor = minorOf(server?.gitVersion ?? gitVersion);
  if (Math.abs(minor - serverMinor) <= 1) return 0;
  const skew = `version difference between client (1.${minor}) and server (1.${serverMinor}) exceeds the supported minor version skew of +/-1`;
  if (flags.isOn('warnings-as-errors')) throw wrong(skew);
  kubectl.err(`Warning: ${skew}\n`);
  return 0;
}

interface Service extends KubernetesObject {
  readonly spec: { readonly ports?: readonly { readonly name?: string; readonly port: number }[] };
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo.go */
export function* clusterInfo(kubectl: Kubectl): Run {
  const namespace = kubectl.flags.text('namespace') || 'kube-system';
  const { server } = yield* kubectl.context();
  const query = { labelSelector: 'kubernetes.io/cluster-service=true' };
  const path = `/api/v1/namespaces/${namespace}/services`;
  const { items } = yield* kubectl.get<{ items: readonly Service[] }>(path, query);
  kubectl.out(`Kubernetes control plane is running at ${server}\n`);
  for (const { metadata, spec } of items) {
    const [port] = spec.ports ?? [];
    const scheme = port?.name === 'https' || port?.port === 443 ? 'https:' : '';
    const place = `${scheme}${metadata.name}${port?.name || scheme ? `:${port?.name ?? ''}` : ''}`;
    const name = metadata.labels?.['kubernetes.io/name'] ?? metadata.name;
    kubectl.out(`${name} is running at ${server}${path}/${place}/proxy\n`);
  }
  kubectl.out("\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n");
  return 0;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/apiresources/apiresources.go */
export function* apiResources(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  if (args.length > 0) throw kubectl.usage(`unexpected arguments: [${args.join(' ')}]`);
  const sortBy = flags.text('sort-by');
  if (!['', 'name', 'kind'].includes(sortBy)) throw wrong('--sort-by accepts only name or kind');
  const all = yield* resources(kubectl, !flags.isOn('cached'));
  const hasAll = (list: readonly string[], wanted: readonly string[]): boolean =>
    wanted.every((word) => list.includes(word));
  const shown = all
    // Each resource in the version that the server prefers.
    .filter((one, i) => all.findIndex((other) => fullName(other) === fullName(one)) === i)
    .filter(({ group }) => !flags.has('api-group') || group === flags.text('api-group'))
    .filter(({ namespaced }) => !flags.has('namespaced') || namespaced === flags.isOn('namespaced'))
    .filter(({ verbs }) => hasAll(verbs, flags.list('verbs')))
    .filter(({ categories }) => hasAll(categories, flags.list('categories')))
    .sort((a, b) => compare(keyOf(a, sortBy), keyOf(b, sortBy)) || compare(a.plural, b.plural));
  kubectl.out(listed(kubectl, shown));
  return 0;
}

const compare = (a: string, b: string): number => (a === b ? 0 : a < b ? -1 : 1);

const keyOf = ({ group, kind, plural }: Resource, sortBy: string): string =>
  sortBy === '' ? group : sortBy === 'name' ? plural : kind;

function listed({ flags }: Kubectl, shown: readonly Resource[]): string {
  const output = flags.text('output');
  if (output === 'name') return shown.map((one) => `${fullName(one)}\n`).join('');
  if (output === 'json' || output === 'yaml') {
    const list = shown.map(({ plural, singular, namespaced, group, version, kind, verbs, shortNames, categories }) => ({
      ...(categories.length > 0 && { categories }),
      ...(group !== '' && { group }),
      kind,
      name: plural,
      namespaced,
      ...(shortNames.length > 0 && { shortNames }),
      singularName: singular,
      verbs,
      version,
    }));
    const whole = { apiVersion: 'v1', groupVersion: '', kind: 'APIResourceList', resources: list };
    return output === 'json' ? `${goJson(whole, 4)}\n` : goYaml(whole);
  }
  if (output !== '' && output !== 'wide')
    throw wrong(
      `unable to match a printer suitable for the output format ${JSON.stringify(output)}, allowed formats are: json,name,wide,yaml`,
    );
  const isWide = output === 'wide';
  const rows = shown.map((one) => [
    one.plural,
    one.shortNames.join(','),
    groupVersion(one),
    String(one.namespaced),
    one.kind,
    ...(isWide ? [one.verbs.join(','), one.categories.join(',')] : []),
  ]);
  const titles = ['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND', ...(isWide ? ['VERBS', 'CATEGORIES'] : [])];
  const lines = flags.isOn('no-headers') ? rows : [titles, ...rows];
  return align(lines.map((cells) => `${cells.join('\t')}\n`).join(''), GET_TABS);
}

export function* apiVersions(kubectl: Kubectl): Run {
  if (kubectl.args.length > 0) throw kubectl.usage(`unexpected arguments: [${kubectl.args.join(' ')}]`);
  const versions = new Set((yield* resources(kubectl, true)).map(groupVersion));
  kubectl.out(
    [...versions]
      .sort()
      .map((name) => `${name}\n`)
      .join(''),
  );
  return 0;
}

/** There are none on this laptop. */
export function pluginList(): number {
  throw wrong('unable to find any kubectl plugins in your PATH');
}

const SHELLS = ['bash', 'fish', 'powershell', 'zsh'];

/** The terminal completes commands by itself, so the script is only a comment. */
export function completion(kubectl: Kubectl): number {
  const [shell, ...more] = kubectl.args;
  if (shell === undefined) throw kubectl.usage('Shell not specified.');
  if (more.length > 0) throw kubectl.usage('Too many arguments. Expected only the shell type.');
  if (!SHELLS.includes(shell)) throw kubectl.usage(`Unsupported shell type ${JSON.stringify(shell)}.`);
  kubectl.out('# This terminal needs no script: Tab completes verbs, kinds, names, namespaces and flags.\n');
  return 0;
}
