import { validateDefinition } from '../api/kinds/custom/definition-checks.ts';
import { kindsOfDefinition } from '../api/kinds/custom/kind.ts';
import type { Parts } from '../kernel/parts.ts';

/** CEL, and what turns a CustomResourceDefinition into a kind. */
export default { kindsOfDefinition, validateDefinition } satisfies Parts['custom-resources'];
