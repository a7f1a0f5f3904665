/** What every part of the control plane's view needs to know: the request that is followed, and the part that is open. */

import type { MessageView } from '../../../model/cluster.ts';
import { componentOf } from '../../../model/machines/address.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import type { RequestPath } from '../../../model/views/request-path.ts';
import { type Focus, Roles, type Step } from '../../kit/focus.ts';
import { Questions } from '../../kit/questions.ts';
import { replicasOf } from '../../kit/status.ts';

/** The components, by the last part of their view's address. */
const PARTS = {
  'api-server': 'apiserver',
  etcd: 'etcd',
  controllers: 'controller-manager',
  scheduler: 'scheduler',
  'cloud-controllers': 'cloud-controller-manager',
} as const;

export type ControlPlaneComponent = (typeof PARTS)[keyof typeof PARTS];

export const addressOfPart = (part: ControlPlaneComponent): string =>
  `control-plane/${Object.entries(PARTS).find(([, component]) => component === part)?.[0]}`;

export interface Context {
  readonly state: ClusterState;
  readonly focus: Focus;
  readonly roles: Roles;
  readonly questions: Questions;
  /** Null when there is no request to show, and undefined until the engine has answered. */
  readonly request: RequestPath | null | undefined;
  /** The keys of the objects that the reader or the story is on, the most important first. */
  readonly about: readonly string[];
  /** The part that gets the room. It is pinned when the address names it. */
  readonly open: ControlPlaneComponent;
  readonly isPinned: boolean;
  /** Whether a lesson leaves this in the picture. */
  has(name: string): boolean;
}

export function contextOf(state: ClusterState, focus: Focus, pinned: ControlPlaneComponent | undefined): Context {
  const { selection, step, only, points = [] } = focus;
  const questions = new Questions(focus);
  const messages = [...(selection?.type === 'message' ? [selection.id] : []), ...requestsOf(step)];
  const selected = selection?.type === 'object' ? [selection.key] : [];
  const named = only && new Set(only.map((name) => partNamed(name) ?? name));
  const has = (name: string): boolean => named?.has(name) !== false || name === 'apiserver' || name === pinned;
  const runs = (part: ControlPlaneComponent | undefined): boolean =>
    part !== undefined && has(part) && replicasOf(state, part).length > 0;
  return {
    state,
    focus,
    questions,
    has,
    roles: new Roles(focus),
    request: questions.ask({ ask: 'request', messages }),
    about: [...new Set([...selected, ...points.filter((name) => name.includes('/')), ...(step?.objects ?? [])])].slice(
      0,
      8,
    ),
    open: pinned ?? wanted(focus).map(partNamed).find(runs) ?? 'apiserver',
    isPinned: pinned !== undefined,
  };
}

function partNamed(name: string): ControlPlaneComponent | undefined {
  if (componentOf(name) === 'operator') return 'controller-manager';
  const component = name === 'cloud' ? 'cloud-controller-manager' : componentOf(name);
  return Object.values(PARTS).find((part) => part === component);
}

/** The components that the reader and the story are on, the reader's first. */
function wanted({ selection, step, numbered = [], points = [] }: Focus): string[] {
  const isRefused = step?.messages.some(({ failed, label }) => failed && /^4(0[013]|22)/.test(label));
  return [
    ...(selection?.type === 'component' ? [selection.address] : []),
    ...(selection?.type === 'message' || isRefused ? ['apiserver'] : []),
    ...points,
    ...(step?.actors.slice(0, 1) ?? []),
    ...numbered,
  ];
}

const MOST_REQUESTS = 12;

/** The ids of a step's messages that may lead to its request, the most telling first. */
function requestsOf(step: Step | undefined): number[] {
  const weightOf = ({ failed, traffic, label, from, objects = [] }: MessageView): number => {
    if (traffic === 'response') return failed ? 6 : 0;
    if (traffic === 'watch') return 1;
    if (traffic !== 'request' || / events\b/.test(label)) return 0;
    if (/^(GET|LIST|WATCH) /.test(label)) return step?.actors.includes(from) ? 2 : 0;
    const isMain = label.startsWith('POST ') || objects[0] === step?.objects[0];
    return 3 + Number(step?.actors.includes(from)) + Number(isMain) - Number(label.endsWith('/status')) / 2;
  };
  return (step?.messages ?? [])
    .map((message) => ({ id: message.id, weight: weightOf(message) }))
    .filter(({ weight }) => weight > 0)
    .sort((one, other) => other.weight - one.weight || other.id - one.id)
    .slice(0, MOST_REQUESTS)
    .map(({ id }) => id);
}
