/** The sentences on a card that say what is wrong with a Service, a policy, a Gateway or a route. */

import type { Gateway, GatewayClass, HTTPRoute } from '../../../model/api/gateway.ts';
import type { Service } from '../../../model/api/generated/types.ts';
import { containersOf } from '../../../model/api/pod-template.ts';
import { groupBy } from '../../../model/lists.ts';
import {
  isGateway,
  isStarting,
  isTrue,
  listenerProblems,
  parentKey,
  routeConditions,
} from '../../../model/network/gateways.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { listed } from '../../../words/lists.ts';
import type { App } from '../../kit/apps.ts';
import { blockText, type Call } from './calls.ts';
import type { AppsContext } from './context.ts';
import { awaitedLabel, labelsOf, missedLabel } from './selectors.ts';
import { WORDS } from './text.ts';

export interface Problem {
  /** The object that has to change. */
  readonly key: string;
  readonly says: string;
  /** False where it may still work. */
  readonly isCertain: boolean;
}

/** Where the descriptions of its images say that they listen. */
const describedPortsOf = ({ sample }: App): string[] =>
  Object.entries(sample[0]?.metadata.annotations ?? {}).flatMap(
    ([key, value]) => (key.startsWith('image.orrery/') && /"ports":\[(.*?)\]/.exec(value)?.[1]?.split(',')) || [],
  );

export function serviceProblem(service: Service, app: App): Problem | undefined {
  const { metadata, spec } = service;
  const key = keyIn(service);
  const waitsFor = awaitedLabel(service, app);
  const differsIn = missedLabel(service, app);
  if (waitsFor !== undefined) {
    const says = WORDS.service.selfLabelled(metadata.name, `${waitsFor}=${spec.selector?.[waitsFor]}`);
    return { key, says, isCertain: false };
  }
  if (differsIn !== undefined) {
    const value = labelsOf(app)[differsIn];
    const actual = value === undefined ? WORDS.service.noLabel(differsIn) : `${differsIn}=${value}`;
    const wanted = `${differsIn}=${spec.selector?.[differsIn]}`;
    return { key, says: WORDS.service.nearMiss(metadata.name, wanted, actual), isCertain: true };
  }
  const template = podTemplateOf(app.object);
  const declared = template === undefined ? [] : containersOf(template).flatMap(({ ports = [] }) => ports);
  const targets = (spec.ports ?? []).map(({ port, targetPort }) => targetPort ?? port);
  const isDeclared = (target: string | number): boolean =>
    declared.some(({ name, containerPort }) => target === name || target === containerPort);
  // Callers of a headless Service connect straight to its pods, so a spare port harms nobody.
  if (spec.clusterIP === 'None' && targets.some(isDeclared)) return undefined;
  const unknown = targets.find((target) => typeof target === 'string' && !isDeclared(target));
  if (unknown !== undefined) return { key, says: WORDS.service.unknownPort(metadata.name, unknown), isCertain: true };
  // A container may listen on a port that it does not declare, so this is only a suspicion.
  if (spec.clusterIP === 'None' || declared.length === 0 || targets.length === 0 || targets.some(isDeclared))
    return undefined;
  if (targets.some((target) => describedPortsOf(app).includes(`${target}`))) return undefined;
  const numbers = listed(declared.map(({ containerPort }) => containerPort));
  return { key, says: WORDS.service.otherPort(metadata.name, `${targets[0]}`, numbers), isCertain: false };
}

/** `calls` are those that arrive at one card. */
export function policyProblems(calls: readonly Call[]): Problem[] {
  const byPolicy = groupBy(calls, ({ blockedBy }) => blockedBy?.policy);
  return [...byPolicy.values()].flatMap((all) => {
    const block = all[0]?.blockedBy;
    const callers = listed([...new Set(all.map(({ from }) => splitKey(from).name))]);
    return block ? { key: block.policy, says: blockText(block, callers), isCertain: true } : [];
  });
}

export function gatewayProblems(context: AppsContext, gateway: Gateway): Problem[] {
  const { state, users, entrance, previewed } = context;
  const key = keyIn(gateway);
  if (previewed.has(key)) return [];
  const found = state.object<GatewayClass>(`GatewayClass//${gateway.spec.gatewayClassName}`);
  if (found !== undefined && !isTrue(found.status?.conditions, 'Accepted'))
    return [{ key, says: WORDS.gateway.noController(found.spec.controllerName), isCertain: false }];
  const own = gateway.status?.conditions?.find(({ status }) => status === 'False');
  const listeners = listenerProblems(gateway).map(({ listener, condition }) =>
    WORDS.gateway.listener(listener, condition.message),
  );
  const isUnmatched = users?.isAsking && users.route === '' && entrance === key;
  return [
    ...listeners.slice(0, 2).map((says) => ({ key, says, isCertain: true })),
    ...(own && listeners.length === 0
      ? [{ key, says: WORDS.gateway.notReady(own.reason, own.message), isCertain: !isStarting(own) }]
      : []),
    ...(isUnmatched ? [{ key, says: WORDS.gateway.unmatched, isCertain: true }] : []),
  ];
}

export function routeProblems({ state, previewed }: AppsContext, route: HTTPRoute): Problem[] {
  const key = keyIn(route);
  const { parentRefs = [] } = route.spec;
  if (parentRefs.length === 0) return [{ key, says: WORDS.route.noParent, isCertain: true }];
  if (previewed.has(key) || !parentRefs.some((parent) => isGateway(state.object(parentKey(route, parent))))) return [];
  // A Service that does not exist has a card of its own.
  const sentences = routeConditions(route).flatMap(({ type, status, reason, message }): [string, boolean][] => {
    if (type === 'PartiallyInvalid') return [[message, false]];
    if (status !== 'False' || reason === 'BackendNotFound') return [];
    return [
      [type === 'Accepted' ? WORDS.route.refused(reason, message) : WORDS.route.unresolved(reason, message), true],
    ];
  });
  return [...new Map(sentences)].slice(0, 3).map(([says, isCertain]) => ({ key, says, isCertain }));
}
