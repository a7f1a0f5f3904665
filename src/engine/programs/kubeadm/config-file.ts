/** Reads kubeadm's configuration, from a file or a ConfigMap. Source: cmd/kubeadm/app/util/config */
import { isRecord } from '../../api/scalars.ts';
import { KUBELET_FIELDS } from '../../components/kubelet/startup/fields.ts';
import { checkShape, documentsIn, type Fields } from '../../os/node/documents.ts';
import { ignoredLine, StartError } from '../../os/node/flags.ts';
import { withListedArguments } from './component-extras.ts';
import { CONFIG_KINDS, USUAL_VALUES } from './config-kinds.ts';

export const API_VERSION = 'kubeadm.k8s.io/v1beta4';
const OLDER_VERSION = 'kubeadm.k8s.io/v1beta3';

export interface ConfigFile {
  /** By their kind. */
  readonly documents: Readonly<Record<string, Fields>>;
  /** The fields that say the same as a flag, written as that flag. */
  readonly flags: readonly string[];
  /** Those that a real kubeadm warns of. */
  readonly unknownFields: readonly string[];
}

export interface Reader {
  /** The kinds that the command reads. */
  readonly kinds: readonly string[];
  /** The command's part of an UpgradeConfiguration. */
  readonly section?: string;
  readonly nodeName: string;
  warn(line: string): void;
}

/** Throws a `StartError`, and warns of all that has no effect. */
export function readConfig(text: string, reader: Reader): ConfigFile {
  const documents: Record<string, Fields> = {};
  const flags: string[] = [];
  const unknownFields: string[] = [];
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
      own?.shape ?? (kind === 'KubeletConfiguration' ? KUBELET_FIELDS : 'any'),
      kind,
    );
    for (const path of unknown)
      reader.warn(`error unmarshaling configuration ${kind}: strict decoding error: unknown field "${path}"`);
    unknownFields.push(...unknown);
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
  return { documents, flags, unknownFields };
}

function inNewestVersion(document: Fields, { warn }: Reader): Fields {
  const { apiVersion, kind } = document;
  if (apiVersion === API_VERSION) return document;
  const spec = `API spec: "${apiVersion}" (kind: "${kind}")`;
  const migrate = "'kubeadm config migrate --old-config old-config-file --new-config new-config-file'";
  if (apiVersion === OLDER_VERSION) {
    warn(`your configuration file uses a deprecated ${spec}. Please use ${migrate}`);
    return { ...(withListedArguments(document) as Fields), apiVersion: API_VERSION };
  }
  if (/^kubeadm\.k8s\.io\/v1(alpha[1-3]|beta[12])$/.test(String(apiVersion)))
    throw new StartError(
      `your configuration file uses an old ${spec}. Please use an older kubeadm instead and run ${migrate}`,
    );
  throw new StartError(
    `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/runtime/scheme.go:110"`,
  );
}

/** A list counts as one value, except for that of the tokens, whose first item has the same fields as the flags. */
function* leavesOf(fields: object, above = ''): Iterable<[path: string, value: unknown]> {
  for (const [name, value] of Object.entries(fields)) {
    if (isRecord(value) || name === 'bootstrapTokens') yield* leavesOf(value, `${above}${name}.`);
    else if (value !== '') yield [above + name, value];
  }
}

const isWithin = (path: string, others: readonly string[]): boolean =>
  others.some((other) => `${path}.`.startsWith(`${other}.`));

const isUsual = (path: string, value: unknown, nodeName: string): boolean =>
  path === 'nodeRegistration.name'
    ? value === nodeName
    : USUAL_VALUES[path.replace(/.*\./, '')]?.includes(JSON.stringify(value)) === true;
