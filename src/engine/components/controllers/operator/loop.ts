/** What an operator wants and finds for one parent, for the views that draw its loop. */
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import type { ControllerLoop } from '../../../../model/protocol/controller-loop.ts';
import { objectKey } from '../../../api/client/index.ts';
import { childrenOf } from './reconcile.ts';
import { controllerIn, informerOf, type OperatorProcess, PARENTS } from './state.ts';

declare module '../../../kernel/parts.ts' {
  interface Parts {
    operators: { readonly definitions: readonly { readonly component: string }[]; readonly loopOf: typeof loopOf };
  }
}

const LISTED = 40;

/** `about` names objects by their keys: the first parent among them is compared, or else the one that it saw last. */
export function loopOf(
  state: OperatorProcess,
  about: readonly string[],
): Omit<ControllerLoop, 'name' | 'queue' | 'queueLength' | 'writes'> {
  const { own, lastSync } = controllerIn(state);
  const { kinds } = own;
  const storeNamed = (name: string) => state.manager.client.informers[name]?.objects;
  const account = state.config.account.split(':').at(-1) ?? '';
  if (kinds === undefined) return { account, caches: [], related: [], relatedCount: 0 };
  const caches = [
    { kind: kinds.parent.kind, count: storeNamed(PARENTS)?.size ?? 0 },
    ...kinds.children.map((one) => ({ kind: one.kind, count: storeNamed(informerOf(one))?.size ?? 0 })),
  ];
  const named = about
    .map(splitKey)
    .flatMap(({ kind, namespace, name }) =>
      kind === kinds.parent.kind ? [namespace, name].filter(Boolean).join('/') : [],
    );
  const parent = [...named, lastSync?.key ?? ''].map((key) => storeNamed(PARENTS)?.get(key)).find(Boolean);
  if (parent === undefined) return { account, caches, related: [], relatedCount: 0 };
  const related = [...childrenOf(kinds, parent.metadata.uid ?? '', storeNamed).keys()];
  const { wanted, problem, forDisplay } = own.parents.get(objectKey(parent)) ?? {};
  return {
    account,
    caches,
    subject: keyIn(parent),
    related: related.slice(0, LISTED),
    relatedCount: related.length,
    comparison: wanted && { of: 'children', desired: wanted.length, actual: related.length },
    operator: {
      missing: wanted?.filter((key) => !related.includes(key)).slice(0, LISTED) ?? [],
      problem,
      lastWrite: forDisplay,
    },
  };
}
