/** kubeadm's flags, in the groups in which its commands and phases take them. Source: cmd/kubeadm/app/cmd/options */
import { Flags } from '../../os/node/flags.ts';

export const GLOBAL_FLAGS = 'v# help? rootfs skip-headers? skip-log-headers? vmodule';
export const ADDRESS_FLAGS = 'apiserver-advertise-address apiserver-bind-port#';
export const DISCOVERY_FLAGS =
  'token tls-bootstrap-token discovery-file discovery-token discovery-token-ca-cert-hash discovery-token-unsafe-skip-ca-verification?';
export const OUTPUT_FLAGS = 'output allow-missing-template-keys? show-managed-fields?';

const SHORT = { v: 'v', o: 'output', f: 'force', y: 'yes', h: 'help', c: 'context-lines' };

/** Throws a `StartError` for a flag that is not among `known`. */
export const parseFlags = (words: readonly string[], known: string): Flags =>
  new Flags(words, `${GLOBAL_FLAGS} ${known}`, SHORT);
