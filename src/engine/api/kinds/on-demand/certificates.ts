import type { ClusterTrustBundle, PodCertificateRequest } from '../../../../model/api/generated/types.ts';
import { checkPathSegment, checkSubdomain } from '../../../../model/api/names.ts';
import { fill, put } from '../../share.ts';
import { complain, type Errors, invalid, requireFields } from '../../validation/field.ts';
import { validateSignerName } from '../certificatesigningrequest.ts';
import { labelsText, NONE } from '../columns.ts';
import { selectable } from '../fields.ts';
import type { Behaviour } from '../kind.ts';
import { blocksOf } from '.././tls.ts';
import { immutable, storedOnly } from './checks.ts';

// Source: pkg/apis/certificates/validation/validation.go

export const clusterTrustBundle: Behaviour<ClusterTrustBundle> = {
  needsVersion: true,
  checkName: checkPathSegment,
  warnings: storedOnly('its certificates are neither checked nor written into the volumes of pods'),
  fields: selectable('spec.signerName'),
  checks: {
    create: validateBundle,
    update(errors, bundle, old) {
      validateBundle(errors, bundle);
      immutable(errors, 'spec.signerName', bundle.spec.signerName ?? '', old.spec.signerName ?? '');
    },
  },
  columns: {
    names: 'Name,SignerName',
    cells: ({ metadata, spec }) => [metadata.name, spec.signerName ?? NONE],
  },
};

const HOUR_SECONDS = 3600;
const DAY_SECONDS = 24 * HOUR_SECONDS;

export const podCertificateRequest: Behaviour<PodCertificateRequest> = {
  needsVersion: true,
  warnings: storedOnly('its key is not checked, and no certificate reaches the pod'),
  fields: selectable('spec.signerName', 'spec.podName', 'spec.nodeName'),
  defaults: (request) => put(request, 'spec', fill(request.spec, { maxExpirationSeconds: DAY_SECONDS })),
  checks: {
    create: validateRequest,
    update: (errors, { spec }, old) => immutable(errors, 'spec', spec, old.spec),
  },
  columns: {
    names: 'Name,PodName,ServiceAccountName,NodeName,SignerName,State,UnverifiedUserAnnotations*',
    cells: ({ metadata, spec, status }) => [
      metadata.name,
      spec.podName,
      spec.serviceAccountName,
      spec.nodeName,
      spec.signerName,
      status?.conditions?.findLast(({ type }) => ['Issued', 'Denied', 'Failed'].includes(type))?.type ?? 'Pending',
      labelsText(spec.unverifiedUserAnnotations),
    ],
  },
};

function validateBundle(errors: Errors, { metadata: { name }, spec }: ClusterTrustBundle): void {
  if (name) complain(errors, 'metadata.name', name, checkBundleName(name, spec.signerName));
  if (spec.signerName) validateSignerName(errors, spec.signerName);
  const blocks = blocksOf(spec.trustBundle);
  const refuse = (why: string): void => invalid(errors, 'spec.trustBundle', '<value omitted>', why);
  if (blocks.length === 0) refuse('at least one trust anchor must be provided');
  for (const [index, { type }] of blocks.entries())
    if (type !== 'CERTIFICATE') refuse(`entry ${index} has bad block type: ${type}`);
}

function checkBundleName(name: string, signerName: string | undefined): readonly string[] {
  if (!signerName && name.includes(':'))
    return ['ClusterTrustBundle without signer name must not have ":" in its name'];
  const prefix = signerName ? `${signerName.replaceAll('/', ':')}:` : '';
  if (!name.startsWith(prefix))
    return [`ClusterTrustBundle for signerName ${signerName} must be named with prefix ${prefix}`];
  return checkSubdomain(name.slice(prefix.length));
}

function validateRequest(errors: Errors, { spec }: PodCertificateRequest): void {
  validateSignerName(errors, spec.signerName);
  for (const owner of ['pod', 'serviceAccount', 'node'] as const) {
    const name = spec[`${owner}Name`];
    complain(errors, `spec.${owner}Name`, name, checkSubdomain(name));
    if (!spec[`${owner}UID`]) invalid(errors, `spec.${owner}UID`, '', 'must not be empty');
  }
  const seconds = spec.maxExpirationSeconds ?? DAY_SECONDS;
  const most = /(^|\.)kubernetes\.io\//.test(spec.signerName) ? DAY_SECONDS : 91 * DAY_SECONDS;
  if (seconds < HOUR_SECONDS || seconds > most)
    invalid(errors, 'spec.maxExpirationSeconds', seconds, `must be in the range [${HOUR_SECONDS}, ${most}]`);
  requireFields(errors, 'spec', spec, 'stubPKCS10Request');
}
