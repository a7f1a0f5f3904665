import type { NodeProps } from '@xyflow/react';
import { memo } from 'react';
import type { Node } from '../../../model/api/generated/types.ts';
import { bytes, cpuMillis as millicores } from '../../../model/api/quantity.ts';
import type { MachineView } from '../../../model/cluster.ts';
import { isSystemPodKey } from '../../../model/pod-names.ts';
import { shortHost, tinyHost } from '../../../model/short-host.ts';
import { hueOf } from '../../kit/hues.ts';
import { Icon, type IconName } from '../../kit/icons.tsx';
import { useSession } from '../../session/context.ts';
import { componentOf } from '../../session/keys.ts';
import { isLeading } from '../../session/processes.ts';
import { useComponent, useFaults, useMachine, useObject, usePodsOnNode } from '../../session/selectors.ts';
import { useDrawn, useMachineBox } from '../context.ts';
import { requestedOn } from '../figures.ts';
import type { Rect } from '../geometry.ts';
import type { FlowNode } from '../graph.ts';
import { Plug } from '../hands/Plug.tsx';
import { AGENTS, type Agent, type MachineBox } from '../layout/types.ts';
import { measureText } from '../measure-text.ts';
import { Part } from '../Part.tsx';
import { seatsOf } from '../seats.ts';
import { useRole } from '../telling.ts';
import { TEXT } from '../text.ts';
import card from './card.module.css';
import styles from './Machine.module.css';
import { Pods } from './Pods.tsx';

/** A computer of the cluster: its name and how it is, its agents, its pods; as much of it as there is room for. */
export const MachineNode = memo(function MachineNode({ data: { key: name } }: NodeProps<FlowNode>) {
  const box = useMachineBox(name);
  const machine = useMachine(name);
  const role = useRole(`node/${name}`);
  const { hasHands } = useDrawn();
  if (box === undefined || machine === undefined) return null;
  const classes = [card.card, styles.machine, styles[box.look], !machine.powered && `${card.down} ${styles.dead}`];
  return (
    <div className={classes.filter(Boolean).join(' ')} data-role={role} data-powered={machine.powered}>
      {hasHands && box.look === 'full' && <Plug name={name} isIn={machine.powered} />}
      <Head box={box} machine={machine} />
      {AGENTS.map((agent) => {
        const rect = box.agents[agent];
        return rect && <AgentMark key={agent} agent={agent} box={box} rect={rect} machine={machine} />;
      })}
      {box.processes.map(({ id, rect }) => (
        <ProcessMark key={id} address={id} place={placeIn(box, rect)} />
      ))}
      {box.words !== undefined && (
        <p className={styles.said} style={placeIn(box, box.words)}>
          {TEXT.partsRunHere}
        </p>
      )}
      <PodsOf box={box} isOn={machine.powered} />
      {box.figures !== undefined && <Figures name={name} place={placeIn(box, box.figures)} />}
    </div>
  );
});

/** Inside of a card's border. */
const placeIn = ({ rect: card }: MachineBox, { x, y, width, height }: Rect) => ({
  left: x - card.x - 1,
  top: y - card.y - 1,
  width,
  height,
});

type Look = 'good' | 'warn' | 'bad';

interface State {
  /** What the API says. */
  readonly status: string;
  /** What is shown: of a machine without power, that. */
  readonly word: string;
  /** What the cluster believes of such a machine. */
  readonly belief?: string;
  readonly look: Look;
  readonly icon: IconName;
}

/** How a node is, in a word and a sign. */
export function stateOf(node: Node | undefined, { powered }: MachineView, isGone = false): State {
  const ready = node?.status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  // `kubectl get nodes` prints NotReady for Unknown too.
  const status = node === undefined ? TEXT.noNode : ready === 'True' ? TEXT.ready : TEXT.notReady;
  const belief = TEXT.apiSays(ready === 'Unknown' ? ready : status);
  if (!powered) return { status, belief, word: isGone ? TEXT.machineGone : TEXT.noPower, look: 'bad', icon: 'power' };
  if (status !== TEXT.ready) return { status, word: status, look: 'bad', icon: 'warning' };
  const held = node?.spec?.taints?.map(({ key }) => TEXT.heldByCloud[key]).find(Boolean);
  if (held !== undefined) return { status: `${status}, ${held}`, word: held, look: 'warn', icon: 'warning' };
  if (node?.spec?.unschedulable === true) return { status, word: TEXT.cordoned, look: 'warn', icon: 'pause' };
  // Kubernetes' own taints say what is said already: a role, or a condition.
  if (node?.spec?.taints?.some(({ key }) => !key.includes('kubernetes.io/')))
    return { status: `${status}, ${TEXT.tainted}`, word: TEXT.tainted, look: 'warn', icon: 'warning' };
  return { status, word: status, look: 'good', icon: 'check' };
}

/** Narrower cards say that all is well with a tick alone. */
const WORDS_FROM = 240;

/** A name loses what all names have in common before the word beside it goes, and never its end. */
function headIn(
  { name, look, rect }: MachineBox,
  isLarge: boolean,
  word: string,
): { readonly name: string; readonly hasWord: boolean } {
  const size = look !== 'full' ? 13 : isLarge ? 16 : 14;
  const room = rect.width - (size === 16 ? 56 : 48);
  const within = (width: number): string | undefined =>
    [name, shortHost(name), tinyHost(name)].find((one) => measureText(one, size, true) <= width);
  const beside = word === '' ? undefined : within(room - measureText(word, 13, true) - 4);
  return { name: beside ?? within(room) ?? tinyHost(name), hasWord: beside !== undefined };
}

function Head({ box, machine }: { readonly box: MachineBox; readonly machine: MachineView }) {
  const node = useObject<Node>(`Node//${box.name}`);
  const pods = usePodsOnNode(box.name);
  const { type } = useDrawn().layout.measures;
  const isGone = useFaults().some(({ fault }) => fault.kind === 'cloud-vm-gone' && fault.target === box.name);
  const { status, word, belief, look, icon } = stateOf(node, machine, isGone);
  const label = [
    `${box.role === 'etcd' ? TEXT.machine : TEXT.node} ${box.name}`,
    box.role === 'etcd' ? TEXT.etcdOnly : machine.powered ? status : `${word}, ${TEXT.apiSays(status)}`,
    machine.zone === undefined ? '' : TEXT.zone(machine.zone),
    node?.spec?.unschedulable === true ? TEXT.cordoned : '',
    box.role === 'etcd' ? '' : TEXT.pods(pods.length),
  ];
  const pad = box.look === 'full' ? 'var(--pad)' : '12px';
  const isWellOff = look === 'good' || box.role === 'etcd';
  const hasWord = box.look !== 'line' && (!isWellOff || (box.rect.width >= WORDS_FROM && box.look === 'full'));
  const count = box.look === 'line' ? TEXT.pods(pods.filter((key) => !isSystemPodKey(key)).length) : '';
  const shown = headIn(box, type === 'large', hasWord ? word : count);
  const both = `${word} · ${belief}`;
  const withBoth = belief !== undefined && node !== undefined ? headIn(box, type === 'large', both) : undefined;
  return (
    <Part
      id={`node/${box.name}`}
      label={label.filter(Boolean).join(', ')}
      className={styles.head}
      style={{ height: box.look === 'line' ? '100%' : box.head.height, padding: `0 calc(${pad} - 1px)` }}
    >
      <b className={`${card.name} ${styles.name}`}>{shown.name}</b>
      {count !== '' && shown.hasWord && <span>{count}</span>}
      {(box.role !== 'etcd' || !machine.powered) && (
        <span className={`${styles.state} ${look === 'bad' ? card.bad : styles[look]}`}>
          <Icon name={icon} size={14} />
          {hasWord && shown.hasWord && (withBoth?.hasWord && withBoth.name === shown.name ? both : word)}
        </span>
      )}
    </Part>
  );
}

interface AgentMarkProps {
  readonly agent: Agent;
  readonly box: MachineBox;
  readonly rect: Rect;
  readonly machine: MachineView;
}

function AgentMark({ agent, box, rect, machine }: AgentMarkProps) {
  // The CNI plugin is a program that containerd starts for each pod, not a process that waits.
  const isRunning = machine.powered && (agent === 'cni' || machine.running.includes(agent));
  return (
    <Part
      id={`${agent}@${box.name}`}
      label={`${TEXT.on(TEXT.agents[agent], box.name)}${isRunning ? '' : `, ${TEXT.down}`}`}
      className={isRunning ? styles.agent : `${styles.agent} ${styles.stopped}`}
      style={{ ...placeIn(box, rect), '--hue': hueOf(agent) }}
    >
      <i className={isRunning ? `${card.mark} ${styles.mark}` : `${card.mark} ${card.hollow}`} />
      {TEXT.agents[agent]}
    </Part>
  );
}

/** Scheduler or controller manager of one of several control planes: it leads, or waits for the leader to fail. */
function ProcessMark({ address, place }: { readonly address: string; readonly place: React.CSSProperties }) {
  const process = useComponent(address);
  const component = componentOf(address);
  const name = component === 'scheduler' ? TEXT.scheduler : TEXT.controllerManager;
  const isDown = process?.running !== true;
  const word = isDown ? '' : isLeading(process) ? TEXT.leads : TEXT.waits;
  return (
    <Part
      id={address}
      label={`${TEXT.on(name, address.slice(component.length + 1))}, ${isDown ? TEXT.down : word}`}
      className={styles.agent}
      style={{ ...place, '--hue': hueOf(component) }}
    >
      <i className={isDown ? `${card.mark} ${card.hollow}` : `${card.mark} ${styles.mark}`} />
      <span>
        {component !== 'scheduler' && Number(place.width) < 149 ? TEXT.controllers : name}{' '}
        {word === TEXT.leads ? <b>{word}</b> : word}
      </span>
    </Part>
  );
}

function PodsOf({ box, isOn }: { readonly box: MachineBox; readonly isOn: boolean }) {
  const session = useSession();
  usePodsOnNode(box.name);
  const { measures } = useDrawn().layout;
  if (box.pods.height < 12) return null;
  const seats = seatsOf(session, box, measures);
  if (isOn && seats.slots.length === 0 && box.look === 'full' && box.role === 'worker') {
    return (
      <p
        className={styles.said}
        style={{ ...placeIn(box, box.pods), top: box.pods.y - box.rect.y + 8, height: 'auto' }}
      >
        {TEXT.noPods}
      </p>
    );
  }
  return <Pods node={box.name} seats={seats} origin={box.rect} />;
}

/** How much of the machine its pods have asked for. */
function Figures({ name, place }: { readonly name: string; readonly place: React.CSSProperties }) {
  const { mirror } = useSession();
  const node = useObject<Node>(`Node//${name}`);
  usePodsOnNode(name);
  const { cpuMillis, memoryBytes } = requestedOn(mirror, name);
  const allocatable = node?.status?.allocatable as Record<string, string> | undefined;
  return (
    <div className={styles.figures} style={place}>
      <Figure label={TEXT.cpu} used={cpuMillis} size={millicores(allocatable?.cpu)} />
      <Figure label={TEXT.memory} used={memoryBytes} size={bytes(allocatable?.memory)} />
    </div>
  );
}

const HIGH = 0.85;

function Figure({ label, used, size }: { readonly label: string; readonly used: number; readonly size: number }) {
  const share = size > 0 ? Math.min(1, used / size) : 0;
  return (
    <span className={styles.figure}>
      <span>{label}</span>
      <span className={styles.track}>
        <s className={share > HIGH ? styles.high : undefined} style={{ width: `${share * 100}%` }} />
      </span>
      <span>{TEXT.asked(share)}</span>
    </span>
  );
}
