/** A custom resource, the operators that look after it, and what they want and find. */
import type { CustomResourceDefinition } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { isBuiltIn } from '../../../../model/objects/references.ts';
import { operatorsIn } from '../../../../model/operators.ts';
import type { ControllerLoop } from '../../../../model/protocol/controller-loop.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import type { OperatorProblem } from '../../../../model/views/operator.ts';
import { byAge } from '../../../kit/apps.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects } from '../../../kit/sheet/subjects.ts';

/** The add-ons that reconcile these are no operators of one's own. */
const OF_ADD_ONS = /(metallb\.io|envoyproxy\.io|nginx\.org)\//;
const MOST_OPERATORS = 2;

export const isCustom = (object: KubernetesObject): boolean =>
  !isBuiltIn(object) && !OF_ADD_ONS.test(object.apiVersion);

export const isWatched = ({ state }: Sheet, { kind }: KubernetesObject): boolean =>
  operatorsIn(state).some(({ view }) => view.parentKind === kind);

/** Newest first. */
export const customObjects = (sheet: Sheet): KubernetesObject[] =>
  objectsOf<CustomResourceDefinition>(sheet.state, sheet.state.keysOfKind('CustomResourceDefinition'))
    .flatMap(({ spec }) => ownObjects(sheet, spec.names.kind))
    .filter(isCustom)
    .sort((a, b) => byAge(b, a));

export interface OperatorLoop {
  readonly name: string;
  /** The key of its pod. */
  readonly pod: string;
  readonly childKinds: readonly string[];
  readonly desired?: number | undefined;
  readonly missing: readonly string[];
  readonly problem?: OperatorProblem | undefined;
  readonly lastWrite?: NonNullable<ControllerLoop['operator']>['lastWrite'];
}

/** An operator whose code does not load has not said what it watches, and is shown where there is no other. */
export function operatorLoops(sheet: Sheet, object: KubernetesObject): OperatorLoop[] {
  const key = keyIn(object);
  const all = [...new Map(operatorsIn(sheet.state).map((one) => [one.view.name, one])).values()];
  const watching = all.filter(({ view }) => view.parentKind === object.kind);
  const shown = watching.length > 0 ? watching : all.filter(({ view }) => view.parentKind === undefined);
  return shown.slice(0, MOST_OPERATORS).map(({ address, view: { name, namespace, pod, problems, childKinds } }) => {
    const loop = sheet.questions.ask({ ask: 'controller', address, name, about: [key] });
    const { comparison, operator } = (loop?.subject === key && loop) || {};
    return {
      name,
      childKinds,
      pod: `Pod/${namespace}/${pod}`,
      desired: comparison?.desired,
      missing: [],
      ...operator,
      problem: operator?.problem ?? problems.find(({ parent }) => parent === undefined),
    };
  });
}
