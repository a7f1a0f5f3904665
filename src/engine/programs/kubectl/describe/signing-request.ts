import type { CertificateSigningRequest } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { decodeBase64 } from '../../../api/base64.ts';
import { humanDuration } from '../../../api/kinds/age.ts';
import { signingStatus } from '../../../api/kinds/certificatesigningrequest.ts';
import { labelsText } from '../../../api/kinds/columns.ts';
import { blocksOf } from '../../../api/kinds/tls.ts';
import { longTime, type Sheet } from './sheet.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/describe/describe.go (describeCertificateSigningRequest) */
export function describeSigningRequest(sheet: Sheet, object: KubernetesObject): void {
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
  const subject = decodeBase64(blocksOf(decodeBase64(spec.request))[0]?.content ?? '').split(',');
  const valuesOf = (key: string): string[] =>
    subject.filter((part) => part.startsWith(key)).map((part) => part.slice(key.length));
  sheet.line(0, `Subject:\n\tCommon Name:\t${valuesOf('CN=').join()}\n\tSerial Number:\t`);
  if (valuesOf('O=').length > 0) sheet.line(0, `\tOrganization:\t${valuesOf('O=').join('\n\t\t')}`);
}
