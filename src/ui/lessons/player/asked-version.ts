import { CURRENT_VERSION, type KubernetesVersion } from '../../../model/versions/releases.ts';
import { KUBERNETES_VERSION, readAddress } from '../../kit/address.ts';

interface AskedVersion {
  readonly version?: KubernetesVersion;
  readonly problems: readonly string[];
}

/** The version of Kubernetes with which the page's address replaces a lesson's own, if it names one. */
export function askedVersion(): AskedVersion {
  const version = new URLSearchParams(location.search).get('version');
  if (version === null) return { problems: [] };
  const search = String(new URLSearchParams({ version }));
  const { options, problems } = readAddress(search, { version: KUBERNETES_VERSION }, { version: CURRENT_VERSION });
  return { ...options, problems };
}
