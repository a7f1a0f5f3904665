/** What guides download to prepare a machine. The machines have these programs already, so the files are placeholders. */

import { NO_KEY, pem } from '../../../os/node/credentials.ts';
import { packed } from '../../../os/shell/tools/archives.ts';

const program = (name: string, version: string): string => `\x7fELF ${name} ${version}\n`;

const archive = (folder: string, names: string, version: string): string =>
  packed(names.split(' ').map((name) => [`${folder}/${name}`, program(name, version)]));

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
  [/^https:\/\/dl\.k8s\.io\/release\/stable\.txt$/, () => 'v1.35.6'],
  [
    /^https:\/\/dl\.k8s\.io\/(?:release\/)?(v1\.35\.[0-7])\/bin\/linux\/\w+\/(kubectl|kubeadm|kubelet)$/,
    (version = '', name = '') => program(name, version),
  ],
];
