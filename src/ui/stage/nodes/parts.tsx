import type { NodeProps } from '@xyflow/react';
import { type CSSProperties, memo, type ReactNode } from 'react';
import { CONTROLLERS } from '../../kit/controllers.ts';
import { hueOf } from '../../kit/hues.ts';
import { fieldsOf, number, useProcess } from '../../session/processes.ts';
import { useRevision, useUnboundPods } from '../../session/selectors.ts';
import { useDrawn } from '../context.ts';
import type { FlowNode } from '../graph.ts';
import { Part } from '../Part.tsx';
import { TEXT } from '../text.ts';
import card from './card.module.css';
import { fitting } from './fitting.ts';
import styles from './parts.module.css';

/** A part of a control plane of one machine: its name, and what it is there for or does. */
export const PartNode = memo(function PartNode({ id }: NodeProps<FlowNode>) {
  switch (id) {
    case 'etcd':
      return <Etcd />;
    case 'scheduler':
      return <Scheduler />;
    case 'controller-manager':
      return <ControllerManager />;
    default:
      return <Cloud />;
  }
});

function Etcd() {
  const process = useProcess('etcd');
  const revision = spaced(useRevision());
  const keys = number(fieldsOf(process).keys);
  return (
    <PartCard
      id="etcd"
      name={TEXT.etcd}
      isDown={process?.running !== true}
      says={TEXT.etcdIs}
      label={`${TEXT.etcd}, ${TEXT.revision(revision)}`}
    >
      <span>{TEXT.revision(revision)}</span>
      {keys !== undefined && <span>{TEXT.keys(spaced(keys))}</span>}
    </PartCard>
  );
}

const spaced = (value: number): string => String(value).replace(/\B(?=(\d{3})+$)/g, ' ');

function Scheduler() {
  const process = useProcess('scheduler');
  const waiting = useUnboundPods().length;
  return (
    <PartCard
      id="scheduler"
      name={TEXT.scheduler}
      isDown={process?.running !== true}
      says={waiting === 0 ? TEXT.schedulerIs : [TEXT.waitForPlace(waiting)]}
      label={`${TEXT.scheduler}, ${waiting === 0 ? TEXT.noPending : TEXT.pendingPods(waiting)}`}
    >
      <LastDecision decision={fieldsOf(process).lastDecision as Decision | undefined} />
    </PartCard>
  );
}

interface Decision {
  readonly pod: string;
  readonly node?: string;
  readonly nodes?: readonly { readonly filter?: { readonly ok: boolean } }[];
}

/** The pod that it thought about last, where it put it, and how many nodes would have done. */
function LastDecision({ decision }: { readonly decision: Decision | undefined }) {
  const { cards, measures } = useDrawn().layout;
  if (decision === undefined) return null;
  const { pod, node, nodes = [] } = decision;
  const possible = nodes.filter(({ filter }) => filter?.ok === true).length;
  const went = TEXT.wentTo(node, possible, nodes.length);
  return (
    <>
      <span>
        <code>{pod.slice(pod.indexOf('/') + 1)}</code>
      </span>
      <span>{fitting([went, went.replace(/:.*/, '')], (cards.scheduler?.width ?? 0) - 2 * measures.name)}</span>
    </>
  );
}

function ControllerManager() {
  const process = useProcess('controller-manager');
  const { controllers, cards } = useDrawn().layout;
  const origin = cards['controller-manager']!;
  return (
    <>
      <ManagerCard isDown={process?.running !== true} />
      {controllers.map(({ id, rect: { x, y, width, height } }) => (
        <Controller key={id} id={id} style={{ left: x - origin.x, top: y - origin.y, width, height }} />
      ))}
    </>
  );
}

function Controller({ id, style }: { readonly id: string; readonly style: CSSProperties }) {
  const name = CONTROLLERS.find(({ part }) => part === id)?.label ?? id;
  return (
    <Part id={id} label={TEXT.controller(name)} className={styles.controller} style={style}>
      {name}
    </Part>
  );
}

/** What the mark and the stronger type of a name take from a line. */
const MARK = 30;

function ManagerCard({ isDown }: { readonly isDown: boolean }) {
  const { cards, measures } = useDrawn().layout;
  const room = (cards['controller-manager']?.width ?? 0) - 2 * measures.name;
  return (
    <PartCard
      id="controller-manager"
      name={fitting([TEXT.controllerManager], room - MARK) ?? TEXT.controllers}
      isDown={isDown}
      says={TEXT.controllerManagerIs}
      label={`${TEXT.controllerManager}, ${TEXT.running}`}
    />
  );
}

function Cloud() {
  const process = useProcess('cloud-controller-manager');
  const [why, hint] = useDrawn().structure.hasCloud ? TEXT.cloudNotInstalled : [TEXT.cloudWhy, TEXT.cloudHint];
  if (process !== undefined) {
    return (
      <PartCard
        id="cloud"
        name={TEXT.cloud}
        isDown={!process.running}
        says={TEXT.cloudIs}
        label={`${TEXT.cloudManager}, ${TEXT.running}`}
      />
    );
  }
  return (
    <PartCard id="cloud" name={TEXT.cloud} isGhost says={[why]} label={`${TEXT.cloudManager}, ${why}. ${hint}`}>
      <span className={styles.wraps}>{hint}</span>
    </PartCard>
  );
}

interface PartCardProps {
  readonly id: string;
  readonly name: string;
  /** What it is there for or does, from long to short: the first that fits is shown. */
  readonly says: readonly string[];
  readonly label: string;
  readonly isDown?: boolean;
  readonly isGhost?: boolean;
  /** Its insides, when there is room for them. */
  readonly children?: ReactNode;
}

/** With less room below its first two lines, a card has no insides. */
const WITH_INSIDES = 92;

function PartCard({ id, name, says, label, isDown = false, isGhost = false, children }: PartCardProps) {
  const { cards, measures } = useDrawn().layout;
  const component = id === 'cloud' ? 'cloud-controller-manager' : id;
  const width = (cards[id]?.width ?? 0) - 2 * measures.name;
  const beside = measures.type === 'small' ? 36 + name.length * 6.8 : 0;
  const note = isDown ? TEXT.isDown : fitting(says, width - beside);
  const classes = [card.card, styles.part, isGhost && card.ghost, isDown && card.down];
  return (
    <Part
      id={id}
      label={isDown ? `${name}, ${TEXT.down}` : label}
      className={classes.filter(Boolean).join(' ')}
      style={{ '--hue': hueOf(component) }}
    >
      <span className={styles.head}>
        <i className={isGhost || isDown ? `${card.mark} ${card.hollow}` : card.mark} />
        <b className={card.name}>{name}</b>
      </span>
      {note !== undefined && <span className={isDown ? `${styles.note} ${card.bad}` : styles.note}>{note}</span>}
      {!isDown && (cards[id]?.height ?? 0) >= WITH_INSIDES && <span className={styles.insides}>{children}</span>}
    </Part>
  );
}
