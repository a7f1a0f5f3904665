import type { CertificateSigningRequest as Request } from '../../../model/api/generated/types.ts';
import { checkPathSegment } from '../../../model/api/names.ts';
import { decodeBase64 } from '../base64.ts';
import { type CertificateSubject, subjectOf } from '../certificate-subject.ts';
import { put } from '../share.ts';
import { duplicate, type Errors, forbidden, invalid, oneOf, required } from '../validation/field.ts';
import { humanDuration } from './age.ts';
import { created, NONE } from './columns.ts';
import { selectable } from './fields.ts';
import { kind, subresource } from './kind.ts';
import { blocksOf } from './tls.ts';

const NAME = 'CertificateSigningRequest';
const USAGES =
  'any,cert sign,client auth,code signing,content commitment,crl sign,data encipherment,decipher only,digital signature,email protection,encipher only,ipsec end system,ipsec tunnel,ipsec user,key agreement,key encipherment,microsoft sgc,netscape sgc,ocsp signing,s/mime,server auth,signing,timestamping'.split(
    ',',
  );
const FINAL = ['Approved', 'Denied', 'Failed'];

export const certificateSigningRequest = kind<Request>('certificates.k8s.io/v1', NAME, {
  namespaced: false,
  shortNames: ['csr'],
  subresources: [subresource('approval', NAME), subresource('status', NAME)],
  isSeldom: true,
  checkName: checkPathSegment,
  prepareForUpdate,
  checks: { create: validate, update: validateConditions, status: validateConditions },
  fields: selectable('spec.signerName'),
  columns: {
    names: 'Name,Age,SignerName,Requestor,RequestedDuration,Condition',
    cells(request, now) {
      const { signerName, username = '', expirationSeconds: seconds } = request.spec;
      return [
        request.metadata.name,
        created(request, now),
        signerName,
        username,
        seconds === undefined ? NONE : humanDuration(seconds * 1000),
        signingStatus(request),
      ];
    },
  },
});

export const requestedSubject = ({ spec }: Request): CertificateSubject =>
  subjectOf(blocksOf(decodeBase64(spec.request ?? ''))[0]?.content ?? '');

const has = ({ status }: Request, type: string): boolean =>
  status?.conditions?.some((one) => one.type === type) === true;

/** `Pending`, `Approved,Issued`. Source: pkg/printers/internalversion/printers.go (extractCSRStatus) */
export function signingStatus(request: Request): string {
  const verdict = ['Denied', 'Approved'].find((type) => has(request, type)) ?? 'Pending';
  return `${verdict}${has(request, 'Failed') ? ',Failed' : ''}${request.status?.certificate ? ',Issued' : ''}`;
}

/** The spec stays; verdicts come by `approval` alone. Source: pkg/registry/certificates/certificates/strategy.go */
function prepareForUpdate(request: Request, old: Request, part: string): Request {
  const sent = request.status?.conditions;
  const isVerdict = ({ type }: { type: string }): boolean => type === 'Approved' || type === 'Denied';
  let status = old.status ?? {};
  if (part === 'approval') status = put(status, 'conditions', sent);
  if (part === 'status') {
    const conditions = [
      ...(status.conditions?.filter(isVerdict) ?? []),
      ...(sent?.filter((one) => !isVerdict(one)) ?? []),
    ];
    status = put(request.status ?? {}, 'conditions', conditions.length > 0 ? conditions : undefined);
  }
  return { ...request, spec: old.spec, status };
}

/** Source: pkg/apis/certificates/validation/validation.go */
function validate(errors: Errors, { spec }: Request): void {
  const { request, usages = [], signerName, expirationSeconds = 600 } = spec;
  if (blocksOf(decodeBase64(request ?? ''))[0]?.type !== 'CERTIFICATE REQUEST')
    invalid(errors, 'spec.request', request, 'PEM block type must be CERTIFICATE REQUEST');
  if (usages.length === 0) required(errors, 'spec.usages');
  for (const [index, usage] of usages.entries()) oneOf(errors, `spec.usages[${index}]`, usage, USAGES);
  for (const [index, usage] of usages.entries())
    if (usages.indexOf(usage) < index) duplicate(errors, `spec.usages[${index}]`, usage);
  if (signerName === 'kubernetes.io/legacy-unknown')
    invalid(errors, 'spec.signerName', signerName, 'the legacy signerName is not allowed via this API version');
  else validateSignerName(errors, signerName);
  if (expirationSeconds < 600)
    invalid(
      errors,
      'spec.expirationSeconds',
      expirationSeconds,
      'may not specify a duration less than 600 seconds (10 minutes)',
    );
}

export function validateSignerName(errors: Errors, name: string): void {
  const [domain = '', ...path] = name.split('/');
  const field = 'spec.signerName';
  if (name === '') required(errors, field);
  else if (path.length !== 1)
    invalid(errors, field, name, "must be a fully qualified domain and path of the form 'example.com/signer-name'");
  else if (!domain.includes('.'))
    invalid(errors, field, domain, 'should be a domain with at least two segments separated by dots');
}

function validateConditions(errors: Errors, request: Request, old: Request): void {
  const field = 'status.conditions';
  const seen = new Set<string>();
  for (const [index, { type, status }] of (request.status?.conditions ?? []).entries()) {
    if (type === '') required(errors, `${field}[${index}].type`);
    oneOf(errors, `${field}[${index}].status`, status, FINAL.includes(type) ? ['True'] : ['False', 'True', 'Unknown']);
    if ((type === 'Approved' && seen.has('Denied')) || (type === 'Denied' && seen.has('Approved')))
      invalid(errors, field, type, 'Approved and Denied conditions are mutually exclusive');
    if (seen.has(type)) duplicate(errors, `${field}[${index}].type`, type);
    seen.add(type);
  }
  for (const type of FINAL)
    if (has(old, type) && !seen.has(type))
      forbidden(errors, field, `updates may not remove a condition of type "${type}"`);
  if (old.status?.certificate && old.status.certificate !== request.status?.certificate)
    forbidden(errors, 'status.certificate', 'updates may not modify existing certificate content');
}
