/** The minor versions of Kubernetes that are modelled, oldest first. */
export const VERSIONS = ['1.35', '1.36', '1.37'] as const;

export type KubernetesVersion = (typeof VERSIONS)[number];

/** What programs, commands and saved files get if they name no version. It can never change. */
export const DEFAULT_VERSION: KubernetesVersion = '1.35';

/** What a new cluster in the page gets, and records. */
export const CURRENT_VERSION: KubernetesVersion = '1.36';

/** What kubeadm of one minor version installs. Source: cmd/kubeadm/app/constants/constants.go */
export interface Release {
  /** The patch release that a new cluster runs. */
  readonly kubernetes: string;
  /** The newest patch release that can be installed. */
  readonly newest: string;
  readonly etcd: string;
  readonly coreDNS: string;
  readonly pause: string;
  /** The model was compared with its real components. Otherwise it follows the release notes. */
  readonly isVerified?: true;
}

export const RELEASES: Readonly<Record<KubernetesVersion, Release>> = {
  '1.35': {
    kubernetes: 'v1.35.6',
    newest: 'v1.35.7',
    etcd: '3.6.6',
    coreDNS: '1.13.1',
    pause: '3.10.1',
    isVerified: true,
  },
  '1.36': {
    kubernetes: 'v1.36.3',
    newest: 'v1.36.3',
    etcd: '3.6.8',
    coreDNS: '1.14.2',
    pause: '3.10.2',
    isVerified: true,
  },
  '1.37': { kubernetes: 'v1.37.0', newest: 'v1.37.0', etcd: '3.7.0', coreDNS: '1.14.6', pause: '3.10.2' },
};

export const isVersion = (value: unknown): value is KubernetesVersion => VERSIONS.includes(value as KubernetesVersion);

/** The message for a value that `isVersion` refuses. */
export const unknownVersion = (value: unknown): string =>
  `version has to be one of ${VERSIONS.map((version) => `"${version}"`).join(', ')}, not ${JSON.stringify(value)}`;

/** 36 for `1.36` and for `v1.36.3`. */
export const minorOf = (version: string = DEFAULT_VERSION): number =>
  Number.parseInt(version.slice(version.indexOf('.') + 1), 10);

/** The modelled minor version that is nearest to `1.36`, `v1.36.3` or `v1.29.0`. */
export function nearestVersion(version: string | undefined): KubernetesVersion {
  const minor = minorOf(version);
  return VERSIONS.findLast((known) => minorOf(known) <= minor) ?? DEFAULT_VERSION;
}

export const releaseOf = (version: string | undefined): Release => RELEASES[nearestVersion(version)];

/** What a program reports as its version. One that was started without a version has the default. */
export const gitVersionOf = (version: string | undefined): string => version ?? RELEASES[DEFAULT_VERSION].kubernetes;
