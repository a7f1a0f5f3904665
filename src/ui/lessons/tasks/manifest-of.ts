import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { fieldsAt, remove } from '../../../model/api/unvalidated.ts';
import { withoutDefaults } from '../../../model/dump/defaults.ts';

const BOOKKEEPING = ['creationTimestamp', 'generation', 'managedFields', 'resourceVersion', 'uid', 'annotations'];
const OWN_ANNOTATIONS = ['kubectl.kubernetes.io/last-applied-configuration', 'deployment.kubernetes.io/revision'];

/** Other fields stay even if they have their default value, so that a learner finds them. */
const RARELY_EDITED = [
  'dnsPolicy',
  'externalTrafficPolicy',
  'internalTrafficPolicy',
  'ipFamilies',
  'ipFamilyPolicy',
  'progressDeadlineSeconds',
  'protocol',
  'resources',
  'revisionHistoryLimit',
  'schedulerName',
  'sessionAffinity',
  'terminationGracePeriodSeconds',
  'terminationMessagePath',
  'terminationMessagePolicy',
];

const without = (fields: object, names: readonly string[]): Record<string, unknown> =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));

/** An object as a person would have written it: without its status, the server's bookkeeping and rarely used defaults. */
export function manifestOf(object: KubernetesObject): string {
  const annotations = without(object.metadata.annotations ?? {}, OWN_ANNOTATIONS);
  const metadata = {
    ...without(object.metadata, BOOKKEEPING),
    ...(Object.keys(annotations).length > 0 && { annotations }),
  };
  const brief = withoutDefaults(object, (field) => RARELY_EDITED.includes(field));
  remove(fieldsAt(brief, 'spec'), 'clusterIPs');
  return goYaml({ ...without(brief, ['status']), metadata });
}
