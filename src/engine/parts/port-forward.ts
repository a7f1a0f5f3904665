import { portForward } from '../components/runtime/port-forward.ts';
import type { Parts } from '../kernel/parts.ts';

/** containerd's end of a forwarded port. */
export default { portForward } satisfies Parts['port-forward'];
