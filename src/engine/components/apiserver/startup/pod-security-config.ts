/** The defaults and exemptions of PodSecurity. Source: staging/src/k8s.io/pod-security-admission/admission */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { checkShape, documentsIn, type Fields } from '../../../os/node/documents.ts';
import { readOrFail, StartError } from '../../../os/node/flags.ts';
import { noteIgnored, type Start } from '../../../os/node/start.ts';
import type { Plugin } from '../admission/plugin.ts';
import { current } from '../server.ts';

export interface PodSecurityConfig {
  readonly defaults?: Readonly<Record<string, string>>;
  readonly exemptions?: Readonly<Partial<Record<'usernames' | 'runtimeClasses' | 'namespaces', readonly string[]>>>;
}

const MODES = ['enforce', 'audit', 'warn'];
const SHAPE = {
  apiVersion: 'string',
  kind: 'string',
  defaults: Object.fromEntries(
    MODES.flatMap((mode) => [mode, `${mode}-version`]).map((key) => [key, 'string' as const]),
  ),
  exemptions: { usernames: ['string'], runtimeClasses: ['string'], namespaces: ['string'] },
} as const;

/** What the AdmissionConfiguration at that path says about PodSecurity. Throws a `StartError`. */
export function readPodSecurityConfig(start: Start, path: string): PodSecurityConfig | undefined {
  const documentAt = (file: string): Fields => documentsIn(readOrFail(start.files, file))[0] ?? {};
  const { plugins: given = [] } = documentAt(path);
  checkShape(given, [{ name: 'string', path: 'string', configuration: 'any' }], 'AdmissionConfiguration', 'plugins');
  const plugins = given as { name?: string; path?: string; configuration?: Fields }[];
  for (const { name } of plugins) if (name !== 'PodSecurity') noteIgnored(start, `the configuration of ${name}`);
  const own = plugins.find(({ name }) => name === 'PodSecurity');
  const file = own?.path?.replace(/^(?!\/)/, path.replace(/[^/]*$/, ''));
  const fields = own?.configuration ?? (file ? documentAt(file) : undefined);
  if (fields === undefined) return undefined;
  const [unknown] = checkShape(fields, SHAPE, 'PodSecurityConfiguration');
  if (unknown) throw new StartError(`strict decoding error: unknown field "${unknown}"`);
  const { defaults = {}, exemptions = {} } = fields as PodSecurityConfig;
  for (const [key, value] of Object.entries(defaults)) {
    const [form, detail] = MODES.includes(key)
      ? [/^(privileged|baseline|restricted)?$/, 'must be one of privileged, baseline, restricted']
      : [/^(latest|v1\.(0|[1-9]\d*))?$/, 'must be "latest" or "v1.x"'];
    if (!form.test(value)) throw new StartError(`defaults.${key}: Invalid value: "${value}": ${detail}`);
  }
  return { defaults, exemptions };
}

/** The plugin then sees the defaults as labels that every namespace has beneath its own. */
export const withPodSecurityConfig =
  (usual: Plugin, { defaults = {}, exemptions = {} }: PodSecurityConfig): Plugin =>
  (handling, verb, object, old) => {
    const { info, user } = handling;
    const key = `/registry/namespaces/${info.namespace}`;
    const namespace = object.kind === 'Namespace' ? undefined : current(handling, key);
    if (namespace === undefined) return usual(handling, verb, object, old);
    const spec = object.kind === 'Pod' ? (object as Pod).spec : info.resource.templateOf?.(object)?.spec;
    const isExempt =
      exemptions.namespaces?.includes(info.namespace) ||
      exemptions.usernames?.includes(user.name) ||
      exemptions.runtimeClasses?.includes(spec?.runtimeClassName ?? '');
    if (isExempt) return { object };
    const given = Object.entries(defaults).filter(([, value]) => value !== '');
    const labels = {
      ...Object.fromEntries(given.map(([name, value]) => [`pod-security.kubernetes.io/${name}`, value])),
      ...namespace.metadata.labels,
    };
    const fresh = new Map(handling.fresh).set(key, { ...namespace, metadata: { ...namespace.metadata, labels } });
    return usual({ ...handling, fresh }, verb, object, old);
  };
