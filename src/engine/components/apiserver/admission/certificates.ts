import type { CertificateSigningRequest } from '../../../../model/api/generated/types.ts';
import { requestedSubject } from '../../../api/kinds/certificatesigningrequest.ts';
import { deepEqual, fill, mapField, mapShared } from '../../../api/share.ts';
import { forbidden } from '../../../api/status.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { isAllowed } from '../authorization/index.ts';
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
  if (request.spec.signerName === CLIENT_SIGNER && requestedSubject(request).organizations.includes('system:masters'))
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

const SIGNERS = { group: 'certificates.k8s.io', plural: 'signers' };

/**
 * Approving and signing each need a permission for the request's signer, or for all signers of its domain.
 * Source: plugin/pkg/admission/certificates/{approval,signing}
 */
export const signerPermissions: Plugin = ({ state, user, info }, _verb, object, old) => {
  if (object.kind !== 'CertificateSigningRequest' || info.subresource === '') return { object };
  const { spec, status } = old as CertificateSigningRequest;
  const verb = info.subresource === 'approval' ? 'approve' : 'sign';
  if (verb === 'sign' && deepEqual(status, (object as CertificateSigningRequest).status)) return { object };
  const isPermitted = [spec.signerName, `${spec.signerName.split('/')[0]}/*`].some((name) =>
    isAllowed(state, user, { verb, resource: SIGNERS, subresource: '', namespace: '', name }, undefined),
  );
  const why = `user not permitted to ${verb} requests with signerName "${spec.signerName}"`;
  return isPermitted ? { object } : { status: forbidden(info.resource, info.name, why) };
};
