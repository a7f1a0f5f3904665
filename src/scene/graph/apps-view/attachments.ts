/** The lines that are no calls: from a Gateway to its HTTPRoutes, from an identity through its bindings to Roles, and from a custom resource to its children. */
import type { RoleBinding } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { isGateway, isHttpRoute, isTrue, parentKey, routeConditions } from '../../../model/gateways.ts';
import { keyIn, keyOf } from '../../../model/keys.ts';
import { isBuiltIn } from '../../../model/references.ts';
import { BAD, hueOf, INK, SOFT, WIRE } from '../../kit/colours.ts';
import type { Point } from '../../kit/geometry.ts';
import type { Wire } from '../../kit/scene.ts';
import type { AppsContext } from './context.ts';
import { spokenName } from './figure.ts';
import { WORDS } from './text.ts';
import type { Unit } from './units.ts';

export interface Attachment {
  readonly from: Unit;
  readonly to: Unit;
  /** What the Gateway's controller has said of the route. A binding needs nobody's verdict. */
  readonly verdict?: 'accepted' | 'refused' | 'none';
  readonly owns?: true;
}

export const attachmentsOf = (context: AppsContext, units: Unit[]): Attachment[] => [
  ...routeAttachments(context, units),
  ...units.flatMap((unit) => (unit.object.kind === 'RoleBinding' ? bindingAttachments(unit, units) : [])),
  ...ownerAttachments(units),
];

/** A Service is drawn on the card of the workload that it selects, which then stands for it. */
function ownerAttachments(units: readonly Unit[]): Attachment[] {
  const parents = new Map(units.flatMap((unit) => (isBuiltIn(unit.object) ? [] : [[unit.object.metadata.uid, unit]])));
  return (parents.size === 0 ? [] : units).flatMap((to) => {
    const from = parents.get(controllerOf(to.object)?.uid);
    return from && from !== to ? { from, to, owns: true } : [];
  });
}

function bindingAttachments(binding: Unit, units: readonly Unit[]): Attachment[] {
  const { metadata, subjects = [], roleRef } = binding.object as RoleBinding;
  const drawn = ({ kind, name, namespace = metadata.namespace }: { kind: string; name: string; namespace?: string }) =>
    units.filter(({ id }) => id === keyOf(kind, namespace, name));
  return [
    ...subjects.flatMap(drawn).map((from) => ({ from, to: binding })),
    ...drawn(roleRef).map((to) => ({ from: binding, to })),
  ];
}

/** A Gateway of another namespace is added to the units. */
function routeAttachments({ state }: AppsContext, units: Unit[]): Attachment[] {
  return [...units].flatMap((to) => {
    const route = to.object;
    if (!isHttpRoute(route)) return [];
    return [...new Set(route.spec.parentRefs?.map((parent) => parentKey(route, parent)))].flatMap(
      (key): Attachment[] => {
        const gateway = state.object(key);
        if (!isGateway(gateway)) return [];
        const known = units.find(({ object }) => object === gateway);
        const from = known ?? {
          id: `${key}#${route.metadata.namespace}`,
          object: gateway,
          ports: [],
          standsIn: route.metadata.namespace,
        };
        if (known === undefined) units.push(from);
        const conditions = routeConditions(route, key);
        return [
          {
            from,
            to,
            verdict: isTrue(conditions, 'Accepted') ? 'accepted' : conditions.length > 0 ? 'refused' : 'none',
          },
        ];
      },
    );
  });
}

export function attachmentWire(
  { users, entrance, selected }: AppsContext,
  { from, to, verdict, owns }: Attachment,
  points: readonly Point[],
): Wire {
  const isUsed = verdict === 'accepted' && users?.isAsking && users.route === to.id && entrance === keyIn(from.object);
  const quiet = selected === from.id || selected === to.id ? INK : WIRE;
  return {
    ...{ id: `attach/${from.id}/${to.id}`, from: from.id, to: ((owns && to.ports[0]) || to).id, points },
    ...(isUsed ? { carries: 'requests', colour: SOFT, width: 3 } : { colour: quiet, width: 1.3 }),
    ...(verdict === 'refused' && { colour: BAD, width: 2 }),
    isDashed: verdict === 'none',
    end: verdict === 'refused' ? 'cross' : 'arrow',
    ...(owns && { colour: hueOf('operator'), width: 1.6 }),
    tooltip: owns
      ? WORDS.owns(spokenName(keyIn(from.object)), spokenName(keyIn(to.object)))
      : verdict && WORDS.route.attachment(verdict, from.object.metadata.name, to.object.metadata.name),
  };
}
