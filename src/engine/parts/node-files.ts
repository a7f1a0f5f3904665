import { fileAt } from '../components/runtime/given-files.ts';
import type { Parts } from '../kernel/parts.ts';

/** The files that the packages and kubeadm have put on a node. */
export default { fileAt } satisfies Parts['node-files'];
