/** What an import has assumed, as far as a workload would not start or serve if it were false. */

import type { Survey, Unconfirmed } from '../../model/drill/survey.ts';
import type { ImportPlan, ImportResult, Need } from '../../model/import/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';

/** Every kind of assumption has to be here, so that a new one cannot pass a threshold unnoticed. */
const QUESTIONS: Readonly<Record<Need['kind'], readonly [Unconfirmed['question'], prefix: string] | undefined>> = {
  Secret: ['provided', 'Secret/'],
  ConfigMap: ['provided', 'ConfigMap/'],
  keys: ['provided', 'key/'],
  ServiceAccount: ['provided', 'ServiceAccount/'],
  PriorityClass: ['provided', 'PriorityClass/'],
  StorageClass: ['provided', 'StorageClass/'],
  PersistentVolumeClaim: ['provided', 'PersistentVolumeClaim/'],
  volumes: ['provided', 'volume/'],
  ingress: ['provided', 'IngressClass/'],
  gateway: ['provided', ''],
  labels: ['provided', 'label/'],
  images: ['provided', 'image/'],
  ports: ['listens', 'port/'],
  file: ['prepared', 'file/'],
  values: ['prepared', 'value/'],
  versions: ['prepared', 'version/'],
  kubeVersion: ['prepared', 'kubeVersion/'],
  tooling: ['prepared', 'tooling/'],
  // Only the result of the import says which scripts have failed.
  scripts: undefined,
  // These have a warning or a question of their own.
  definitions: undefined,
  subcharts: undefined,
  helpers: undefined,
  // The app starts and serves without these.
  metrics: undefined,
  siblings: undefined,
  calls: undefined,
  entrances: undefined,
};

export const assumedBy = ({ needs }: ImportPlan, { assumed }: ImportResult): Unconfirmed[] => [
  ...needs.filter(({ isAssumed }) => isAssumed).flatMap(unconfirmedOf),
  ...assumed.map(({ key }): Unconfirmed => ({ question: 'healthy', name: `healthy/${splitKey(key).name}` })),
];

function unconfirmedOf({ kind, names, referenced = names, creators = [] }: Need): Unconfirmed[] {
  const [question, prefix] = QUESTIONS[kind] ?? [];
  if (question === undefined) return [];
  return (
    referenced
      .filter((name) => !creators.some(({ creates }) => creates === name))
      // A pipeline gives every build another tag.
      .map((name) => (kind === 'images' ? name.replace(/[:@][^/]*$/, '') : name))
      .map((name) => ({ question, name: `${prefix}${name.match(/[^\s(),]+/g)?.join(':')}` }))
  );
}

/** What the import and the drill have assumed, without what the user has confirmed. */
export const stillUnconfirmed = (
  survey: Survey,
  assumed: readonly Unconfirmed[],
  confirmed: readonly string[],
): Unconfirmed[] => [...assumed, ...(survey.unconfirmed ?? [])].filter((one) => !isConfirmedBy(confirmed, one));

/** Each value of `--confirm` is a list of names. One that ends in `*` covers all that begin like it. */
const isConfirmedBy = (values: readonly string[], { name }: Unconfirmed): boolean =>
  values
    .flatMap((value) => value.split(/, */))
    .some((one) => (one.endsWith('*') ? name.startsWith(one.slice(0, -1)) : name === one));
