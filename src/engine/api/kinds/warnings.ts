import type { KubernetesObject } from '../../../model/api/object.ts';
import { kindOf } from './index.ts';

/** What the server warns of when it stores an object. Source: WarningsOnCreate and WarningsOnUpdate of each strategy */
export const warningsOn = (
  object: KubernetesObject,
  old?: KubernetesObject,
  kind = kindOf(object),
  version?: string,
): string[] => kind?.warnings?.(object, old, version) ?? [];
