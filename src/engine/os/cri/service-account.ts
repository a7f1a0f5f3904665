import { ROOT_CA_BUNDLE, TOKEN_ISSUER, tokenOf } from '../../api/tokens.ts';

interface PodIdentity {
  readonly namespace?: string;
  readonly name: string;
  readonly uid?: string;
}

/** The content of the volume that admission puts into each pod. */
export function serviceAccountFiles(pod: PodIdentity, account?: string): Readonly<Record<string, string>> {
  return { token: podToken(pod, account), 'ca.crt': ROOT_CA_BUNDLE, namespace: pod.namespace ?? 'default' };
}

/** Stands for the token that the API server would issue: it names the service account and the pod, and never expires. */
export function podToken({ namespace, name, uid }: PodIdentity, account = 'default', audience = TOKEN_ISSUER): string {
  const about = { namespace, pod: { name, uid }, serviceaccount: { name: account } };
  const sub = `system:serviceaccount:${namespace}:${account}`;
  return tokenOf({ aud: [audience], iss: TOKEN_ISSUER, 'kubernetes.io': about, sub }, 'not signed');
}
