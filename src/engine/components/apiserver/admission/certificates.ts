import type { CertificateSigningRequest } from '../../../../model/api/generated/types.ts';
import { decodeBase64 } from '../../../api/base64.ts';
import { blocksOf } from '../../../api/kinds/tls.ts';
import { fill, mapField, mapShared } from '../../../api/share.ts';
import { forbidden } from '../../../api/status.ts';
import { toRFC3339 } from '../../../api/time.ts';
import type { Plugin } from './plugin.ts';

const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client';

/**
 * A request for a certificate says who sent it and when it was judged, and nobody gets one for the group that may do all.
 * Source: pkg/registry/certificates/certificates/strategy.go, plugin/pkg/admission/certificates/subjectrestriction
 */
export const certificates: Plugin = ({ user, env, info }, verb, object) => {
  if (object.kind !== 'CertificateSigningRequest') return { object };
  const request = object as CertificateSigningRequest;
  if (verb === 'update') {
    const time = toRFC3339(env.wallNow);
    const times = { lastUpdateTime: time, lastTransitionTime: time };
    return {
      object: mapField(request, 'status', (status) =>
        mapField(status, 'conditions', (all) => mapShared(all, (one) => fill(one, times))),
      ),
    };
  }
  const subject = decodeBase64(blocksOf(decodeBase64(request.spec.request ?? ''))[0]?.content ?? '');
  if (request.spec.signerName === CLIENT_SIGNER && subject.includes('system:masters'))
    return {
      status: forbidden(
        info.resource,
        request.metadata.name,
        `use of ${CLIENT_SIGNER} signer with system:masters group is not allowed`,
      ),
    };
  const { uid: _uid, extra: _extra, ...spec } = request.spec;
  return { object: { ...request, spec: { ...spec, username: user.name, groups: [...user.groups] } } };
};
