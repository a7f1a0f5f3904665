import type { CertificateSigningRequest } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { humanDuration } from '../../../api/kinds/age.ts';
import { requestedSubject, signingStatus } from '../../../api/kinds/certificatesigningrequest.ts';
import { labelsText } from '../../../api/kinds/columns.ts';
import { type DescribeWriter, longTime } from './sheet.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/describe/describe.go (describeCertificateSigningRequest) */
export function describeSigningRequest(sheet: DescribeWriter, object: KubernetesObject): void {
  const request = object as CertificateSigningRequest;
  const { metadata, spec } = request;
  sheet.head(object);
  sheet.field('Labels', labelsText(metadata.labels));
  sheet.field('Annotations', labelsText(metadata.annotations));
  sheet.field('CreationTimestamp', longTime(metadata.creationTimestamp));
  sheet.field('Requesting User', spec.username);
  sheet.field('Signer', spec.signerName);
  if (spec.expirationSeconds) sheet.field('Requested Duration', humanDuration(spec.expirationSeconds * 1000));
  sheet.field('Status', signingStatus(request));
  const { commonName, organizations, names } = requestedSubject(request);
  const list = (label: string, values: readonly string[]): void => {
    if (values.length > 0) sheet.line(0, `\t${label}:\t${values.join('\n\t\t')}`);
  };
  sheet.line(0, `Subject:\n\tCommon Name:\t${commonName}\n\tSerial Number:\t`);
  list('Organization', organizations);
  if (Object.values(names).flat().length > 0) sheet.line(0, 'Subject Alternative Names:');
  list('DNS Names', names.DNS);
  list('Email Addresses', names.email);
  list('URIs', names.URI);
  list('IP Addresses', names.IP);
}
