import { validateDefinition } from '../api/kinds/custom/definition-checks.ts';
import { formatWarnings } from '../api/kinds/custom/formats.ts';
import { kindsOfDefinition } from '../api/kinds/custom/kind.ts';
import type { Parts } from '../kernel/parts.ts';

/** CEL, and what turns a CustomResourceDefinition into a kind. */
export default { formatWarnings, kindsOfDefinition, validateDefinition } satisfies Parts['custom-resources'];
