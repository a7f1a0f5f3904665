import type { KubernetesObject } from '../../../../model/api/object.ts';
import { part } from '../../../kernel/parts.ts';
import { CREATED_AT } from '../columns.ts';
import { type Kind, kind, subresource } from '../kind.ts';

type More = Partial<Kind> & { readonly hasStatus?: true; readonly isConverted?: true };

/** The fields of a kind that come with its behaviour. */
const LATER = `checks checkName columns defaults fields hasGeneration isNewGeneration isShownWhenDeleted
needsVersion usage warnings`.split(/\s/) as (keyof Kind)[];

function named(group: string, name: string, { hasStatus, isConverted, ...more }: More = {}): Kind {
  const known = kind<KubernetesObject>(`${group}.k8s.io/v1`, name, {
    namespaced: false,
    isSeldom: true,
    plural: `${name.toLowerCase().replace(/y$/, 'ie').replace(/ss$/, 'sse')}s`,
    subresources: hasStatus ? [subresource('status', name)] : [],
    checks: {},
    columns: CREATED_AT,
    ...more,
  });
  // Every list looks for a conversion, also the garbage collector's, which must not need the rest.
  for (const field of isConverted ? [...LATER, 'conversion' as const] : LATER) {
    const usual = known[field];
    const get = (): unknown => (part('rare-kinds').behaviours[known.plural] as Partial<Kind>)[field] ?? usual;
    Object.defineProperty(known, field, { get, enumerable: true });
  }
  return known;
}

const admission = (name: string, more?: More): Kind =>
  named('admissionregistration', name, { categories: ['api-extensions'], ...more });

/**
 * Kinds that few clusters use. Discovery and the controllers need only their names. Their schemas, defaults, checks and
 * columns are in the other files of this folder, which are loaded on first use (src/engine/parts/rare-kinds.ts).
 */
export const ON_DEMAND = {
  ipaddresses: named('networking', 'IPAddress', { shortNames: ['ip'] }),
  servicecidrs: named('networking', 'ServiceCIDR', { hasStatus: true }),
  csinodes: named('storage', 'CSINode'),
  csistoragecapacities: named('storage', 'CSIStorageCapacity', { namespaced: true }),
  volumeattributesclasses: named('storage', 'VolumeAttributesClass', { shortNames: ['vac'] }),
  mutatingwebhookconfigurations: admission('MutatingWebhookConfiguration'),
  validatingadmissionpolicies: admission('ValidatingAdmissionPolicy', { hasStatus: true }),
  validatingadmissionpolicybindings: admission('ValidatingAdmissionPolicyBinding'),
  validatingwebhookconfigurations: admission('ValidatingWebhookConfiguration'),
  deviceclasses: named('resource', 'DeviceClass'),
  resourceclaims: named('resource', 'ResourceClaim', { namespaced: true, hasStatus: true }),
  resourceclaimtemplates: named('resource', 'ResourceClaimTemplate', { namespaced: true }),
  resourceslices: named('resource', 'ResourceSlice'),
  flowschemas: named('flowcontrol.apiserver', 'FlowSchema', { hasStatus: true }),
  prioritylevelconfigurations: named('flowcontrol.apiserver', 'PriorityLevelConfiguration', { hasStatus: true }),
  mutatingadmissionpolicies: admission('MutatingAdmissionPolicy', { feature: 'MutatingAdmissionPolicy' }),
  mutatingadmissionpolicybindings: admission('MutatingAdmissionPolicyBinding', { feature: 'MutatingAdmissionPolicy' }),
  clustertrustbundles: named('certificates', 'ClusterTrustBundle', { feature: 'ClusterTrustBundle' }),
  podcertificaterequests: named('certificates', 'PodCertificateRequest', {
    feature: 'PodCertificateRequest',
    namespaced: true,
    hasStatus: true,
  }),
  devicetaintrules: named('resource', 'DeviceTaintRule', { feature: 'DRADeviceTaintRules', hasStatus: true }),
  storageversionmigrations: named('storagemigration', 'StorageVersionMigration', {
    feature: 'StorageVersionMigrator',
    hasStatus: true,
  }),
};

/** Another view of the Events of the core group. */
export const eventsV1 = named('events', 'Event', {
  namespaced: true,
  shortNames: ['ev'],
  isSeldom: false,
  isConverted: true,
  struct: 'EventsEvent',
  isCreatedByPut: true,
  isUncollected: true,
  isTransient: true,
});
