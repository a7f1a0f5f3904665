import type { ConfigMap } from '../../../model/api/generated/types.ts';
import type { AnswerOf, QuestionOf } from '../../../model/pictures/queries.ts';
import type { EtcdState } from '../../components/etcd/state.ts';
import type { Inspected } from './inspected.ts';

export function storedValues(
  { kernel }: Inspected,
  { namespace, name, key, members }: QuestionOf<'storedValues'>,
): AnswerOf<'storedValues'> {
  const path = `/registry/configmaps/${namespace}/${name}`;
  const valueAt = (address: string): string | undefined =>
    (kernel.state<EtcdState>(address)?.store.keys.get(path)?.value as ConfigMap | undefined)?.data?.[key];
  return Object.fromEntries(members.filter((one) => kernel.processes.has(one)).map((one) => [one, valueAt(one)]));
}
