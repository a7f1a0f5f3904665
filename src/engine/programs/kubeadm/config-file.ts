/** Reads kubeadm's configuration, from a file or a ConfigMap. Source: cmd/kubeadm/app/util/config */

import { isFields } from '../../../model/api/unvalidated.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { kubeletFields } from '../../components/kubelet/startup/fields.ts';
import { checkShape, documentsIn, type Fields } from '../../os/node/documents.ts';
import { ignoredLine, StartError } from '../../os/node/flags.ts';
import { withListedArguments } from './component-extras.ts';
import { CONFIG_KINDS, USUAL_VALUES } from './config-kinds.ts';

export const API_VERSION = 'kubeadm.k8s.io/v1beta4';
const OLDER_VERSION = 'kubeadm.k8s.io/v1beta3';

/** The release of kubeadm that can still migrate each removed version of its API. */
const MIGRATED_BY = new Map([
  ['kubeadm.k8s.io/v1alpha1', 'v1.11'],
  ['kubeadm.k8s.io/v1alpha2', 'v1.12'],
  ['kubeadm.k8s.io/v1alpha3', 'v1.14'],
  ['kubeadm.k8s.io/v1beta1', 'v1.15'],
  ['kubeadm.k8s.io/v1beta2', 'v1.22'],
  [OLDER_VERSION, 'v1.35'],
]);

export interface ConfigFile {
  /** By their kind. */
  readonly documents: Readonly<Record<string, Fields>>;
  /** The fields that say the same as a flag, written as that flag. */
  readonly flags: readonly string[];
}

export interface Reader {
  /** The kinds that the command reads. */
  readonly kinds: readonly string[];
  /** The command's part of an UpgradeConfiguration. */
  readonly section?: string;
  readonly nodeName: string;
  /** The version of kubeadm. */
  readonly version: string;
  readonly allowsDeprecated?: boolean;
  /** An unknown field is an error, and not only a warning. */
  readonly isStrict?: boolean;
  warn(line: string): void;
}

/** Throws a `StartError`, and warns of all that has no effect. */
export function readConfig(text: string, reader: Reader): ConfigFile {
  const documents: Record<string, Fields> = {};
  const flags: string[] = [];
  for (const given of documentsIn(text)) {
    const { apiVersion, kind } = given;
    if (typeof apiVersion !== 'string' || typeof kind !== 'string')
      throw new StartError(
        'invalid configuration: kind and apiVersion is mandatory information that must be specified',
      );
    if (Object.hasOwn(documents, kind))
      throw new StartError(`invalid configuration: kind "${kind}" is specified twice in YAML file`);
    if (!reader.kinds.includes(kind)) {
      reader.warn(`[config] WARNING: Ignored configuration document with GroupVersionKind ${apiVersion}, Kind=${kind}`);
      continue;
    }
    const own = CONFIG_KINDS[kind];
    const document = own ? inNewestVersion(given, reader) : given;
    const unknown = checkShape(
      document,
      own?.shape ?? (kind === 'KubeletConfiguration' ? kubeletFields(reader.version) : 'any'),
      kind,
    );
    for (const path of unknown) {
      const [group, version] = apiVersion.split('/');
      const problem = `error unmarshaling configuration schema.GroupVersionKind{Group:"${group}", Version:"${version}", Kind:"${kind}"}: strict decoding error: unknown field "${path}"`;
      if (reader.isStrict) throw new StartError(problem);
      reader.warn(problem);
    }
    documents[kind] = document;
    if (own === undefined) continue;
    for (const [path, value] of leavesOf(document)) {
      const isOfOtherCommand =
        kind === 'UpgradeConfiguration' && !new RegExp(`^(${reader.section}|timeouts)\\.`).test(path);
      if (isOfOtherCommand || isWithin(path, ['apiVersion', 'kind', ...own.obeyed, ...unknown])) continue;
      const flag = own.flags[path];
      if (flag !== undefined) flags.push(`--${flag}=${value}`);
      else if (!isUsual(path, value, reader.nodeName)) reader.warn(ignoredLine(`the field ${path} of the ${kind}`));
    }
  }
  return { documents, flags };
}

function inNewestVersion(document: Fields, { warn, version, allowsDeprecated }: Reader): Fields {
  const { apiVersion, kind } = document;
  if (apiVersion === API_VERSION) return document;
  const spec = `API spec: "${apiVersion}" (kind: "${kind}")`;
  const migrate =
    "'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version.";
  if (apiVersion === OLDER_VERSION && !hasFeature(version, 'KubeadmWithoutV1beta3')) {
    if (!allowsDeprecated) warn(`your configuration file uses a deprecated ${spec}. Please use ${migrate}`);
    return { ...(withListedArguments(document) as Fields), apiVersion: API_VERSION };
  }
  const migrator = MIGRATED_BY.get(String(apiVersion));
  if (migrator)
    throw new StartError(
      `your configuration file uses an old ${spec}. Please use kubeadm ${migrator} instead and run ${migrate}`,
    );
  throw new StartError(
    `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/runtime/scheme.go:110"`,
  );
}

/** A list counts as one value, except for that of the tokens, whose first item has the same fields as the flags. */
function* leavesOf(fields: object, above = ''): Iterable<[path: string, value: unknown]> {
  for (const [name, value] of Object.entries(fields)) {
    if (isFields(value) || name === 'bootstrapTokens') yield* leavesOf(value, `${above}${name}.`);
    else if (value !== '') yield [above + name, value];
  }
}

const isWithin = (path: string, others: readonly string[]): boolean =>
  others.some((other) => `${path}.`.startsWith(`${other}.`));

const isUsual = (path: string, value: unknown, nodeName: string): boolean =>
  path === 'nodeRegistration.name'
    ? value === nodeName
    : USUAL_VALUES[path.replace(/.*\./, '')]?.includes(JSON.stringify(value)) === true;
