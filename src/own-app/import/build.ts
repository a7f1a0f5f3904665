/** What is common to reading manifests, building a kustomization and rendering a chart. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { listAt } from '../../model/api/unvalidated.ts';
import type { ImportChoice, Omission, Repository, Swap } from '../../model/import/protocol.ts';
import { Variables } from './variables.ts';

export interface Entry {
  readonly object: KubernetesObject;
  /** Its file, kustomization or chart. */
  readonly path: string;
  /** In a kustomization, the only file that has an object of its kind and name. */
  readonly file?: string;
  readonly line?: number;
  /** As its file has it. */
  readonly text?: string;
}

/** The building of the chosen sources, which notes here what it leaves out and what it assumes. */
export interface Build {
  readonly repository: Repository;
  readonly choice: ImportChoice;
  /** A copy of the cluster, which may be changed. */
  readonly copy: SimulatedCluster;
  /** `apps/v1/Deployment` for every kind that the cluster serves, and whether it belongs to a namespace. */
  readonly served: ReadonlyMap<string, boolean>;
  readonly variables: Variables;
  readonly omissions: Omission[];
  /** By the folders of the dependencies. */
  readonly swaps: Map<string, Swap>;
  /** The missing dependency that would create a Secret, by the Secret's namespace and name. */
  readonly chartSecrets: Map<string, string>;
  /** The files that the terminal needs, by their paths in the repository. */
  readonly used: Map<string, string>;
  /** What charts lack: dependencies from elsewhere in the repository or from outside, named templates, and values. Also removed API versions, the Kubernetes that a chart asks for, and what needs another tool. */
  readonly lacking: Readonly<
    Record<'siblings' | 'subcharts' | 'helpers' | 'values' | 'versions' | 'kubeVersion' | 'tooling', string[]>
  >;
}

export function newBuild(cluster: SimulatedCluster, repository: Repository, choice: ImportChoice): Build {
  const copy = cluster.fork();
  return {
    repository,
    choice,
    copy,
    served: servedBy(copy),
    variables: new Variables(choice.variables ?? {}),
    omissions: [],
    swaps: new Map(),
    chartSecrets: new Map(),
    used: new Map(),
    lacking: { siblings: [], subcharts: [], helpers: [], values: [], versions: [], kubeVersion: [], tooling: [] },
  };
}

function servedBy(copy: SimulatedCluster): Map<string, boolean> {
  const read = (path: string): unknown => copy.request({ method: 'GET', path }).body;
  const versions = listAt(read('/apis'), 'groups').flatMap((group) => listAt(group, 'versions'));
  return new Map(
    ['v1', ...versions.map(({ groupVersion }) => String(groupVersion))].flatMap((version) =>
      listAt(read(version === 'v1' ? '/api/v1' : `/apis/${version}`), 'resources')
        .filter(({ name }) => !String(name).includes('/'))
        .map(({ kind, namespaced }) => [`${version}/${kind}`, namespaced === true] as const),
    ),
  );
}

export const isDeclined = ({ declined = [] }: ImportChoice, kind: string): boolean =>
  declined === 'all' || declined.some((one) => one === kind);

/** A name for a folder, a release or a namespace. */
export const labelOf = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 40)
    .replace(/^-|-$/g, '') || 'app';

export const folderAtHome = ({ name }: Repository): string => (/^\w[\w.-]*$/.test(name) ? name : labelOf(name));
