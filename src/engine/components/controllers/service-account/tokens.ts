import type { Secret } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { encodeBase64 } from '../../../api/base64.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { isSuccess } from '../../../api/client/messages.ts';
import { replacing } from '../../../api/client/writes.ts';
import { ROOT_CA_BUNDLE, tokenOf } from '../../../api/tokens.ts';
import { type Controller, DONE } from '../controller.ts';
import { deleteCall } from '../object-calls.ts';
import { errorOf } from '../pod-control.ts';

const NAME = 'kubernetes.io/service-account.name';
const UID = 'kubernetes.io/service-account.uid';

const isForToken = (object: KubernetesObject): boolean =>
  (object as Secret).type === 'kubernetes.io/service-account-token';

/**
 * Fills the Secrets in which people ask for a lasting token, and deletes those whose account is not there.
 * Source: pkg/controller/serviceaccount/tokens_controller.go
 */
export const tokenController: Controller = {
  name: 'serviceaccount-token-controller',
  asksAsManager: true,
  watches: ['secrets', 'serviceaccounts'],
  workers: 5,
  wakesOn: ({ object }) => isForToken(object),
  create: () => ({}),
  observe(_state, { informer, object }, context) {
    const secrets =
      informer === 'secrets' ? [object] : context.store('secrets').by('namespace', object.metadata.namespace ?? '');
    for (const secret of secrets.filter(isForToken)) context.enqueue(objectKey(secret));
  },
  sync(_state, key, context) {
    const secret = context.store<Secret>('secrets').get(key);
    if (secret === undefined || !isForToken(secret)) return DONE;
    const { namespace, annotations = {} } = secret.metadata;
    const known = context.store('serviceaccounts').get(`${namespace}/${annotations[NAME]}`);
    if (known && known.metadata.uid === annotations[UID] && secret.data?.token) return DONE;
    // Both mostly come in one file, so the cache may not have the account yet.
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${annotations[NAME]}`;
    return { calls: [{ method: 'GET', path }], progress: 'account' };
  },
  resume(_state, key, _progress, [answer], context) {
    const secret = context.store<Secret>('secrets').get(key);
    if (secret === undefined || answer === undefined || !isForToken(secret)) return DONE;
    if (!isSuccess(answer)) return answer.status === 404 ? { calls: [deleteCall(secret)] } : { retry: errorOf(answer) };
    const account = answer.body as KubernetesObject;
    const isItsOwn = [undefined, account.metadata.uid].includes(secret.metadata.annotations?.[UID]);
    return { calls: [isItsOwn ? replacing(filled(secret, account, context.config.rootCa)) : deleteCall(secret)] };
  },
};

function filled(
  secret: Secret,
  { metadata: { namespace = '', name, uid = '' } }: KubernetesObject,
  rootCa = ROOT_CA_BUNDLE,
): Secret {
  const { metadata } = secret;
  const token = tokenOf(
    { iss: 'kubernetes/serviceaccount', sub: `system:serviceaccount:${namespace}:${name}` },
    metadata.uid ?? '',
  );
  const made = {
    'ca.crt': encodeBase64(rootCa),
    namespace: encodeBase64(namespace),
    token: encodeBase64(token),
  };
  return {
    ...secret,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [UID]: uid } },
    data: { ...made, ...secret.data },
  };
}
