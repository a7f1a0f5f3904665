import type { Parts } from '../kernel/parts.ts';
import { jq } from '../os/shell/tools/jq/index.ts';

export default { tools: { jq } } satisfies Parts['jq'];
