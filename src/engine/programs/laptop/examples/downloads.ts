/** What guides download to prepare a machine. The machines have these programs already, so the files are placeholders. */

import { releaseOf } from '../../../../model/versions/releases.ts';
import { NO_KEY, pem } from '../../../os/node/credentials.ts';
import { programText } from '../../../os/node/given-files.ts';
import { isInstallable } from '../../../os/node/patch-releases.ts';
import { packed } from '../../../os/shell/tools/archives.ts';

const archive = (folder: string, names: string, version: string): string =>
  packed(names.split(' ').map((name) => [`${folder}/${name}`, programText(name, version)]));

export const DOWNLOADS: readonly (readonly [RegExp, (...groups: string[]) => string])[] = [
  [
    /^https:\/\/(download\.docker\.com\/linux\/\w+\/gpg|pkgs\.k8s\.io\/.*\/Release\.key|packages\.cloud\.google\.com\/apt\/doc\/apt-key\.gpg|baltocdn\.com\/helm\/signing\.asc)$/,
    () => pem('PGP PUBLIC KEY BLOCK', NO_KEY),
  ],
  [
    /^https:\/\/(?:github\.com\/etcd-io\/etcd\/releases\/download|storage\.googleapis\.com\/etcd)\/(v[\d.]+)\/(etcd-[\w.-]+)\.tar\.gz$/,
    (version = '', folder = '') => archive(folder, 'etcd etcdctl etcdutl', version),
  ],
  [
    /^https:\/\/github\.com\/containernetworking\/plugins\/releases\/download\/(v[\d.]+)\/cni-plugins-[\w.-]+\.tgz$/,
    (version = '') => archive('.', 'bridge host-local loopback portmap ptp', version),
  ],
];

/** A file of dl.k8s.io. The stable release is that of the given version. */
export function releaseFile(url: string, version: string | undefined): string | undefined {
  const path = /^https:\/\/dl\.k8s\.io\/(?:release\/)?(.*)/.exec(url)?.[1] ?? '';
  if (path === 'stable.txt') return releaseOf(version).kubernetes;
  const [, release = '', name = ''] = /^(v[\d.]+)\/bin\/linux\/\w+\/(kubectl|kubeadm|kubelet)$/.exec(path) ?? [];
  return isInstallable(release) ? programText(name, release) : undefined;
}
