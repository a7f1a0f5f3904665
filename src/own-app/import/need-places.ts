/** Where the manifests ask for what an import has had to assume, so that a question can point there. */

import type { Evidence } from '../../model/apps/evidence.ts';
import type { Need } from '../../model/import/protocol.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import type { Build } from './build.ts';
import type { App } from './needs.ts';

type Where = Pick<Evidence, 'object' | 'field' | 'file' | 'line'>;

interface Leaf {
  readonly object: string;
  readonly field: string;
  readonly value: string;
}

/** The fields whose value is the name of such a need. */
const FIELDS: Partial<Record<Need['kind'], RegExp>> = {
  Secret: /(secretName|secret(KeyRef|Ref)?\.name|(Secrets|certificateRefs)\[\d+\]\.name)$/,
  ConfigMap: /configMap(KeyRef|Ref)?\.name$/,
  keys: /(KeyRef|items\[\d+\])\.key$/,
  ServiceAccount: /serviceAccount(Name)?$/,
  PriorityClass: /priorityClassName$/,
  StorageClass: /storageClassName$/,
  PersistentVolumeClaim: /claimName$/,
  volumes: /claimName$/,
  ingress: /(ingressClassName|ingress\.class)$/,
  gateway: /(gatewayClassName|parentRefs\[\d+\]\.name)$/,
  labels: /\.(nodeSelector\.|nodeAffinity\..*\.key$)/,
  images: /\.image$/,
};

/** What an import has rewritten is only in the files. */
const TEXTS: Partial<Record<Need['kind'], (name: string) => string>> = {
  tooling: (name) => name.replace('imageP', ''),
  versions: (name) => name.replace(/^\S+ /, ''),
  kubeVersion: () => 'kubeVersion:',
};

/** By the names of each need. */
export function placeFinder(app: App, { used }: Build): (need: Omit<Need, 'isAssumed'>) => Need['places'] {
  let leaves: readonly Leaf[] | undefined;
  const placeOf = (kind: Need['kind'], name: string): Where | undefined => {
    const text = TEXTS[kind]?.(name);
    if (text !== undefined) return firstLineWith(used, text);
    if (kind === 'ports') return { object: workloadNamed(app, name.replace(/:\d+$/, '')) };
    const pattern = FIELDS[kind];
    if (pattern === undefined) return undefined;
    leaves ??= leavesOf(app);
    const wanted = name.replace(/^Gateway(Class)?\/|[ =].*/g, '');
    const leaf = leaves.find(
      ({ field, value }) => pattern.test(field) && (value === wanted || field.endsWith(`.nodeSelector.${wanted}`)),
    );
    return leaf && { object: leaf.object, field: leaf.field };
  };
  return ({ kind, names, referenced = names }) =>
    Object.fromEntries(referenced.map((name) => [name, placeOf(kind, name)]));
}

const workloadNamed = ({ objects }: App, name: string): string | undefined =>
  objects.filter((one) => one.metadata.name === name && podTemplateOf(one)).map(keyIn)[0];

function firstLineWith(files: Build['used'], text: string): Where | undefined {
  for (const [file, content] of files) {
    const index = content.split('\n').findIndex((line) => line.replace(/#.*|["']/g, '').includes(text));
    if (index >= 0) return { file, line: index + 1 };
  }
  return undefined;
}

function leavesOf({ objects }: App): Leaf[] {
  const leaves: Leaf[] = [];
  const visit = (object: string, field: string, value: unknown): void => {
    if (Array.isArray(value)) for (const [index, item] of value.entries()) visit(object, `${field}[${index}]`, item);
    else if (typeof value !== 'object' || value === null) leaves.push({ object, field, value: String(value) });
    else for (const [name, inner] of Object.entries(value)) visit(object, field ? `${field}.${name}` : name, inner);
  };
  for (const one of objects) if (one.kind !== 'CustomResourceDefinition') visit(keyIn(one), '', one);
  return leaves;
}
