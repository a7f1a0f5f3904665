import { CURRENT_VERSION, type KubernetesVersion } from '../../model/versions/releases.ts';

/** The form as it is written; each value is text. */
export interface NewClusterForm {
  readonly version: KubernetesVersion;
  readonly profile: 'kind' | 'ha';
  /** Empty: as many as the profile has. */
  readonly controlPlanes: string;
  readonly workers: string;
  /** Empty: as many as the profile has. */
  readonly etcdMembers: string;
  readonly cpu: string;
  readonly memory: string;
  readonly zones: string;
  /** Pods of the example apps; empty for none. */
  readonly pods: string;
  readonly seed: string;
  readonly addons: boolean;
  readonly bare: boolean;
  readonly cloud: boolean;
  readonly cloudController: boolean;
  readonly nodeAutoscaler: boolean;
  readonly nftables: boolean;
}

export const DEFAULT_FORM: NewClusterForm = {
  version: CURRENT_VERSION,
  profile: 'kind',
  controlPlanes: '',
  workers: '3',
  etcdMembers: '',
  cpu: '8',
  memory: '16Gi',
  zones: '',
  pods: '',
  seed: '1',
  addons: true,
  bare: false,
  cloud: false,
  cloudController: true,
  nodeAutoscaler: false,
  nftables: false,
};

/** As it was last written, for the next cluster. */
export const lastForm: NewClusterForm = { ...DEFAULT_FORM };
