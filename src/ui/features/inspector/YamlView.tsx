import type { KubernetesObject } from '../../../model/api/object.ts';
import { Code } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { toYaml } from './yaml.ts';

/** The object as `kubectl get -o yaml` prints it: without managedFields. */
export function Yaml({ object }: { readonly object: KubernetesObject }) {
  const { managedFields: _, ...metadata } = object.metadata as typeof object.metadata & { managedFields?: unknown };
  return <Code label={TEXT.yaml} text={toYaml({ ...object, metadata })} />;
}
