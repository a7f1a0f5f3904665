/** The containers of a pod, in the order in which they start. */

import type { Container, ContainerStatus, Pod } from '../../../model/api/generated/types.ts';
import { bytes, cpuMillis } from '../../../model/api/quantity.ts';
import type { ContainerDetails, PodDetails } from '../../../model/protocol/node-details.ts';
import { listed } from '../../../words/lists.ts';
import { BAD, FAINT, INK, LINE, SOFT, SURFACE, TRACK, WARN, WIRE } from '../../kit/colours.ts';
import { code, icon, optional, row, SMALL, stepNumber, text, title } from '../../kit/drawing/row.ts';
import { columns, rect } from '../../kit/geometry.ts';
import { cpuText, memoryText, TEXT } from '../../kit/node-text.ts';
import type { Box, Colour } from '../../kit/scene.ts';
import type { NodeContext } from './context.ts';
import { probeLines } from './probes.ts';
import { troubleLines } from './restarts.ts';
import { bar, type Card, CardWriter, note, type Slot } from './sheet.ts';

const WORDS = TEXT.container;

export interface PodContainer {
  readonly spec: Container;
  readonly role: keyof typeof WORDS.roles;
  /** What the API server has, and what the node knows. */
  readonly status: ContainerStatus | undefined;
  readonly details: ContainerDetails | undefined;
  readonly state: State;
}

interface State {
  readonly says: string;
  readonly is: 'running' | 'not-ready' | 'waiting' | 'completed' | 'failing';
}

export function containersOf({ spec, status = {} }: Pod, details: PodDetails | undefined): PodContainer[] {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = status;
  const statuses = [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses];
  const described = (container: Container, role: PodContainer['role']): PodContainer => {
    const own = statuses.find(({ name }) => name === container.name);
    const known = details?.containers[container.name];
    return { spec: container, role, status: own, details: known, state: stateOf(role, own, known) };
  };
  return [
    ...(spec.initContainers ?? []).map((one) => described(one, one.restartPolicy === 'Always' ? 'sidecar' : 'init')),
    ...spec.containers.map((one) => described(one, 'main')),
    ...(spec.ephemeralContainers ?? []).map((one) => described(one as Container, 'ephemeral')),
  ];
}

const STARTING = ['ContainerCreating', 'PodInitializing'];

/** The node knows first, so what it says goes before the pod's status. */
function stateOf(role: PodContainer['role'], status?: ContainerStatus, details?: ContainerDetails): State {
  if (details ? details.usage : status?.state?.running) {
    if (role === 'init' || role === 'ephemeral') return { says: WORDS.runs, is: 'running' };
    return { says: WORDS.running(status?.ready === true), is: status?.ready ? 'running' : 'not-ready' };
  }
  const exit = details?.lastExit?.isCurrent ? details.lastExit : status?.state?.terminated;
  const reason = details?.waiting?.reason || (exit ? undefined : status?.state?.waiting?.reason);
  if (reason) return { says: reason, is: STARTING.includes(reason) ? 'waiting' : 'failing' };
  if (exit === undefined) return { says: WORDS.waits, is: 'waiting' };
  return { says: WORDS.exited(exit.reason ?? '', exit.exitCode), is: exit.exitCode === 0 ? 'completed' : 'failing' };
}

/** With more containers than this, only one is open at first. */
const MOST_OPEN = 3;

/** The names of the containers that are open until the reader chooses otherwise. */
export function openAtFirst(all: readonly PodContainer[]): string[] {
  const unfinished = all.filter(({ state, role }) => state.is !== 'completed' || role !== 'init');
  if (unfinished.length <= MOST_OPEN) return unfinished.map(({ spec }) => spec.name);
  const first =
    unfinished.find(({ state }) => state.is === 'failing') ??
    unfinished.find(({ state }) => state.is === 'not-ready') ??
    unfinished.find(({ role }) => role === 'main');
  return first === undefined ? [] : [first.spec.name];
}

const COLOURS: Readonly<Record<State['is'], Colour>> = {
  running: SOFT,
  'not-ready': WARN,
  waiting: FAINT,
  completed: FAINT,
  failing: BAD,
};

export function containerCard(
  context: NodeContext,
  container: PodContainer,
  place: number,
  isOpenAtFirst: boolean,
  slot: Slot,
): Card {
  const { spec, role, status, details, state } = container;
  const choice = `container/${spec.name}`;
  const isOpen = (context.focus.choices?.[choice] ?? (isOpenAtFirst ? 'open' : 'closed')) === 'open';
  const sheet = new CardWriter(slot, 10);
  const restarts = status?.restartCount ? WORDS.restarts(status.restartCount) : '';
  const isWrong = state.is === 'failing';
  const verdict = text(state.says, { size: SMALL, colour: COLOURS[state.is], isBold: isWrong });
  sheet.line(
    [
      stepNumber(place + 1, 18, TRACK, INK),
      title(spec.name, 13),
      optional(role === 'main' ? 5 : 2, note(WORDS.roles[role])),
    ],
    [
      (isWrong || state.is === 'completed') && optional(4, icon(isWrong ? 'warning' : 'check', COLOURS[state.is], 13)),
      verdict,
      restarts && !isOpen && optional(3, note(restarts)),
      icon(isOpen ? 'up' : 'down', SOFT, 12),
    ],
    18,
  );
  const spoken = [`${spec.name}, ${WORDS.roles[role]}`, state.says, restarts];
  if (isOpen) {
    sheet.line(
      [code(spec.image ?? '', { size: SMALL, colour: SOFT, isName: false })],
      [restarts && note(restarts, INK)],
    );
    const sources = environmentSources(spec);
    if (sources.length > 0) sheet.paragraph(WORDS.environment(listed(sources)), {}, 2);
    spoken.push(...troubleLines(context, sheet, container));
    if (details?.usage !== undefined) spoken.push(...meters(context, sheet, spec, details.usage));
    spoken.push(...probeLines(sheet, spec, details));
  }
  const box: Omit<Box, 'x' | 'y' | 'width' | 'height' | 'marks'> = {
    id: choice,
    layer: 'item',
    label: spoken.filter(Boolean).join('. '),
    action: { do: 'choose', name: choice, value: isOpen ? 'closed' : 'open' },
  };
  return sheet.finish(box, { fill: SURFACE, stroke: isWrong ? BAD : LINE, isDashed: state.is === 'waiting' });
}

function environmentSources({ envFrom = [], env = [] }: Container): string[] {
  const all = [
    ...envFrom.map(({ configMapRef, secretRef }) => [configMapRef, secretRef]),
    ...env.map(({ valueFrom }) => [valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef]),
  ];
  const names = all.flatMap(([map, secret]) => (map ? `ConfigMap ${map.name}` : secret ? `Secret ${secret.name}` : []));
  return [...new Set(names)];
}

/** A meter is use against the limit, with a tick at the request. Without a limit it ends at what the machine has. */
function meters(
  { state, node }: NodeContext,
  sheet: CardWriter,
  { resources }: Container,
  usage: NonNullable<ContainerDetails['usage']>,
): string[] {
  const words = TEXT.resources;
  const halves = columns(rect(sheet.left, 0, sheet.width, 0), 2, 16);
  const top = sheet.take(18);
  const middle = sheet.take(10);
  const below = sheet.take(20);
  const kinds = [
    { name: 'cpu', field: 'cpuMillis', parse: cpuMillis, format: cpuText },
    { name: 'memory', field: 'memoryBytes', parse: bytes, format: memoryText },
  ] as const;
  return kinds.map(({ name, field, parse, format }, i) => {
    const { x = 0, width = 0 } = halves[i] ?? {};
    const request = parse(resources?.requests?.[name]);
    const limit = parse(resources?.limits?.[name]);
    const whole = limit || (state.machine(node)?.[field] ?? 1);
    const used = usage[field];
    const asked = request > 0 ? words.request(format(request)) : words.noRequest;
    const bound = limit > 0 ? words.limit(format(limit)) : words.noLimit;
    const fill = name === 'memory' && used > whole ? BAD : used >= 0.9 * whole ? WARN : WIRE;
    sheet.marks.push(
      ...row(x, x + width, top, [note(words[name]), title(format(used), SMALL)]),
      ...bar(width, used / whole, fill, request > 0 ? request / whole : undefined).draw(x, middle),
      ...row(x, x + width, below - 1, [optional(1, note(asked))], [note(bound)]),
    );
    return `${words[name]} ${format(used)}, ${asked}, ${bound}`;
  });
}
