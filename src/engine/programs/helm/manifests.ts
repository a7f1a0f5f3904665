import { isDict } from '../go-template/values.ts';
import type { Files } from './archive.ts';
import { readDict, wrongType } from './encoding.ts';
import { doing } from './failure.ts';
import type { Hook } from './release.ts';

/** One document of a template's output. */
export interface Manifest {
  readonly path: string;
  readonly text: string;
  readonly kind: string;
  readonly name: string;
  readonly annotations: Readonly<Record<string, string>>;
}

/** Other kinds come last, by name. Source: pkg/release/v1/util/kind_sorter.go of Helm */
const INSTALL_ORDER =
  'PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleList ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList Service DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration ValidatingWebhookConfiguration'.split(
    ' ',
  );

/** The reverse, but a Service goes before the workloads behind it. */
const UNINSTALL_ORDER = INSTALL_ORDER.toReversed()
  .filter((kind) => kind !== 'Service')
  .flatMap((kind) => (kind === 'CronJob' ? ['Service', kind] : kind));

function sortedBy<Item>(order: readonly string[], items: readonly Item[], kindOf: (item: Item) => string): Item[] {
  const rank = (kind: string): number => (order.includes(kind) ? order.indexOf(kind) : order.length);
  return items.toSorted((one, other) => {
    const a = kindOf(one);
    const b = kindOf(other);
    return rank(a) - rank(b) || (a < b ? -1 : Number(a > b));
  });
}

export const inUninstallOrder = <Item>(items: readonly Item[], kindOf: (item: Item) => string): Item[] =>
  sortedBy(UNINSTALL_ORDER, items, kindOf);

export const splitManifests = (text: string): string[] =>
  text
    .trimStart()
    .split(/(?:^|\n)---/)
    .map((part, i, all) => (i < all.length - 1 ? part.trim() : part.trimStart()))
    .filter((part) => part !== '');

export const withSource = (path: string, text: string): string => `---\n# Source: ${path}\n${text}\n`;

function headOf(path: string, text: string): Manifest {
  const { kind, metadata = {} } = readDict(text, 'util.SimpleHead');
  const wrong = (value: unknown, field: string, type: string): never =>
    wrongType(value, `struct field .metadata${field} of type ${type}`);
  const { name, annotations } = isDict(metadata)
    ? metadata
    : metadata === null
      ? ({} as never)
      : wrong(metadata, '', 'struct');
  if (typeof (name ?? '') === 'object') wrong(name, '.name', 'string');
  if (!isDict(annotations ?? {})) wrong(annotations, '.annotations', 'map[string]string');
  const texts = Object.entries(annotations ?? {}).map(([key, value]) => [key, String(value ?? '')]);
  return { path, text, kind: String(kind ?? ''), name: String(name ?? ''), annotations: Object.fromEntries(texts) };
}

const EVENT = /^((pre|post)-(install|delete|upgrade|rollback)|test)$/;

/** The documents in the order of installation, with the hooks apart. Source: pkg/release/v1/util/manifest_sorter.go of Helm */
export function sortManifests(files: Files): { manifests: Manifest[]; hooks: Hook[] } {
  const documents = [...files.keys()]
    .sort()
    .flatMap((path) =>
      doing(`YAML parse error on ${path}`, () =>
        splitManifests(files.get(path) as string).map((text) => headOf(path, text)),
      ),
    );
  const sorted = sortedBy(INSTALL_ORDER, documents, ({ kind }) => kind);
  const isHook = ({ annotations }: Manifest): boolean => 'helm.sh/hook' in annotations;
  return {
    manifests: sorted.filter((one) => !isHook(one)),
    hooks: sorted
      .filter(isHook)
      .map(hookOf)
      .filter(({ events }) => events.every((event) => EVENT.test(event))),
  };
}

function hookOf({ name, kind, path, text, annotations }: Manifest): Hook {
  const words = (key: string): string[] | undefined =>
    annotations[key]?.split(',').map((word) => word.trim().toLowerCase());
  const weight = Number(/^[-+]?\d+$/.exec(annotations['helm.sh/hook-weight'] ?? '')?.[0] ?? 0);
  const policies = words('helm.sh/hook-delete-policy');
  const events = (words('helm.sh/hook') ?? []).map((event) => (event === 'test-success' ? 'test' : event));
  return {
    name,
    kind,
    path,
    manifest: text,
    events,
    last_run: { phase: '' },
    ...(weight !== 0 && { weight }),
    ...(policies && { delete_policies: policies }),
  };
}
