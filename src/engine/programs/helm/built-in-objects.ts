import { nearestVersion } from '../../../model/versions/releases.ts';
import { sprint } from '../go-template/format.ts';
import { Struct } from '../go-template/values.ts';
import type { Files } from './archive.ts';
import { base64Of, bytesOf, toYaml } from './encoding.ts';
import { fail } from './failure.ts';
import { baseOf, globMatcher } from './paths.ts';

/** The release of Helm that this one was compared with, as if it were built for this version of Kubernetes. */
export const buildInfo = (clientVersion: string | undefined): Readonly<Record<string, string>> => ({
  Version: 'v4.2.0',
  GitCommit: '',
  GitTreeState: '',
  GoVersion: 'go1.26.3',
  KubeClientVersion: `v${nearestVersion(clientVersion)}`,
});

export interface Capabilities {
  readonly kubeVersion: string;
  readonly clientVersion: string | undefined;
  /** `apps/v1`, and from a cluster also `apps/v1/Deployment`. */
  readonly apiVersions: readonly string[];
}

/** What client-go knows, by group; `*` stands for `.k8s.io`. */
const KNOWN_VERSIONS =
  'admissionregistration*:v1,v1alpha1,v1beta1 internal.apiserver*:v1alpha1 apps:v1,v1beta1,v1beta2 authentication*:v1,v1alpha1,v1beta1 authorization*:v1,v1beta1 autoscaling:v1,v2 batch:v1,v1beta1 certificates*:v1,v1beta1,v1alpha1 coordination*:v1alpha2,v1beta1,v1 discovery*:v1,v1beta1 events*:v1,v1beta1 extensions:v1beta1 flowcontrol.apiserver*:v1,v1beta1,v1beta2,v1beta3 networking*:v1,v1beta1 node*:v1,v1alpha1,v1beta1 policy:v1,v1beta1 rbac.authorization*:v1,v1beta1,v1alpha1 resource*:v1,v1beta2,v1beta1,v1alpha3 scheduling*:v1alpha2,v1beta1,v1 storage*:v1beta1,v1,v1alpha1 storagemigration*:v1beta1 apiextensions*:v1beta1,v1';

/** What templates are told when Helm does not ask the cluster. */
export function assumedCapabilities(
  kubeVersion: string,
  more: readonly string[],
  clientVersion?: string,
): Capabilities {
  if (!/^(v?\d+\.\d+|$)/.test(kubeVersion))
    fail(`invalid kube version '${kubeVersion}': could not parse "${kubeVersion}" as version`);
  const known = KNOWN_VERSIONS.replaceAll('*', '.k8s.io')
    .split(' ')
    .flatMap((entry) => {
      const [group, ...versions] = entry.split(/[:,]/);
      return versions.map((version) => `${group}/${version}`);
    });
  return {
    clientVersion,
    kubeVersion: (kubeVersion || `${nearestVersion(clientVersion)}.0`).replace(/^v?/, 'v'),
    apiVersions: ['v1', ...known, ...more],
  };
}

/** `.Capabilities`. Source: pkg/chart/common/capabilities.go of Helm */
export function capabilitiesObject({ kubeVersion, clientVersion, apiVersions }: Capabilities): Struct {
  const [Major, Minor] = kubeVersion.match(/\d+/g) ?? [];
  const KubeVersion = new Struct('common.KubeVersion', {
    text: kubeVersion,
    fields: { Version: kubeVersion, Major, Minor },
    methods: { GitVersion: ['', () => kubeVersion], String: ['', () => kubeVersion] },
  });
  const APIVersions = new Struct('common.VersionSet', {
    underlying: apiVersions,
    methods: { Has: ['s', (wanted) => apiVersions.includes(wanted)] },
  });
  // Charts tell Helm 3.3 and later by the printed form of this struct.
  const HelmVersion = new Struct('version.BuildInfo', { fields: buildInfo(clientVersion) });
  const fields = { KubeVersion, APIVersions, HelmVersion };
  return new Struct('*common.Capabilities', { fields, text: `&${sprint(new Struct('', { fields }))}` });
}

/** `.Files`. Source: pkg/engine/files.go of Helm */
export function filesObject(files: Files): Struct {
  const get = (path: string): string => files.get(path) ?? '';
  const byName = (encode: (text: string) => string): string =>
    toYaml(Object.fromEntries([...files].map(([path, text]) => [baseOf(path), encode(text)]))).slice(0, -1);
  const glob = (matches: (path: string) => boolean): Struct =>
    filesObject(new Map([...files].filter(([path]) => matches(path))));
  return new Struct('engine.files', {
    underlying: Object.fromEntries(files),
    methods: {
      Get: ['s', get],
      GetBytes: ['s', get],
      Glob: ['s', (pattern) => glob(globMatcher(pattern))],
      Lines: ['s', (path) => (get(path) === '' ? [] : get(path).replace(/\n$/, '').split('\n'))],
      AsConfig: ['', () => byName((text) => text)],
      AsSecrets: ['', () => byName((text) => base64Of(bytesOf(text)))],
    },
  });
}
