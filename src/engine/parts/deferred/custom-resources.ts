import '../../api/kinds/custom/cel.ts';
import '../../api/kinds/custom/definition-checks.ts';
import '../../api/kinds/custom/kind.ts';

/** CEL, and what turns a CustomResourceDefinition into a kind. They are in place as soon as this script has run. */
export function load(): void {}
