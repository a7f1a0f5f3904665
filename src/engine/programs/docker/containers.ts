/** The machines as Docker's containers. Their power and their network are the faults that the page's controls use too. */
import type { ActiveFault, Fault } from '../../../model/cluster.ts';
import { timeOf } from '../../api/time.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import type { MachineQueries } from '../../os/node/machine-requests.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import type { Io } from '../../os/shell/world.ts';
import { askMachine, type Run, recall, remember } from '../laptop/program.ts';
import { powerFaultsOf } from '../local-clusters/machines.ts';
import type { Arrival } from '../node-tools/index.ts';
import { CONTAINERS, type LaptopContainer } from './laptop-containers.ts';

type FaultSummary = Pick<ActiveFault, 'id' | 'since'>;

interface Machine
  extends Pick<MachineConfig, 'name' | 'role' | 'internalIP' | 'publishedPorts' | 'kubeletVersion' | 'isInCloud'> {
  readonly createdAt: number;
  /** Absent without power. */
  readonly startedAt?: number;
  /** The faults that have taken its power, and those that cut it off from everything else. */
  readonly outages: readonly FaultSummary[];
  readonly cuts: readonly FaultSummary[];
  /** The laptop's kubeconfig leads to it. */
  readonly servesApi: boolean;
  readonly isInZoneOutage: boolean;
}

export interface NodeContainer extends Machine {
  readonly id: string;
  readonly state: 'running' | 'paused' | 'exited';
  readonly exitCode: number;
  /** The cut that stands for `docker pause`. It is not among `cuts`. */
  readonly pause?: FaultSummary;
}

declare module '../../os/node/machine-requests.ts' {
  interface MachineQueries {
    /** Lists the machines, after ending some faults, switching a machine on and starting a fault. */
    readonly docker: {
      readonly asked: { readonly heal?: readonly string[]; readonly switchOn?: string; readonly start?: Fault };
      readonly result: readonly Machine[];
    };
  }
}

type Change = MachineQueries['docker']['asked'];

export function answerDocker({ heal = [], switchOn, start }: Change, { site, faults }: Arrival): Machine[] {
  const { kernel } = site;
  for (const id of heal) faults.heal(id);
  // minikube stops its machines without a fault.
  if (switchOn !== undefined && !kernel.machine(switchOn).powered) kernel.powerOn(switchOn);
  if (start) faults.start(start);
  const active = faults.active();
  const summary = ({ id, since }: ActiveFault): FaultSummary => ({ id, since });
  return [...kernel.machines.values()].flatMap(({ config, powered }) => {
    const { name, role, internalIP, publishedPorts, kubeletVersion, isInCloud, isRemoved, apiServer, zone } =
      config as MachineConfig;
    if (!internalIP || isRemoved) return [];
    const isCut = ({ fault }: ActiveFault): boolean =>
      fault.kind === 'partition' && fault.to === undefined && !fault.oneWay && [fault.target].flat().join() === name;
    const startedAt = powered ? (kernel.processes.get(`machine@${name}`)?.startedAt ?? kernel.now) : undefined;
    const registeredAt = timeOf(site.get('Node', '', name)?.metadata.creationTimestamp) ?? 0;
    return {
      name,
      role,
      internalIP,
      kubeletVersion,
      ...(publishedPorts && { publishedPorts }),
      ...(isInCloud && { isInCloud }),
      ...(startedAt !== undefined && { startedAt }),
      createdAt: Math.min(registeredAt, startedAt ?? registeredAt),
      outages: powerFaultsOf(active, name).map(summary),
      cuts: active.filter(isCut).map(summary),
      servesApi: role === 'outside' || apiServer === `apiserver@${name}`,
      isInZoneOutage: !powered && active.some(({ fault }) => fault.kind === 'zone-outage' && fault.target === zone),
    };
  });
}

/** The faults that stand for `docker stop` and `docker pause`, which look the same as a kill and a disconnection. */
const MEANINGS = 'docker faults';
type Meanings = Readonly<Record<string, 'stop' | 'pause'>>;

/** A node's systemd ends with this code when it is asked to stop. */
const STOPPED = 130;
const KILLED = 137;

/** All containers, after a change if one is given. */
export function* containers(io: Io, change: Change = {}, meaning?: Meanings[string]): Run<NodeContainer[]> {
  const machines = (yield* askMachine(io.world.wallNow, { kind: 'docker', ...change })) ?? [];
  let meanings = ((yield* recall(MEANINGS)) ?? {}) as Meanings;
  const changed = machines.find(({ name }) => name === [change.start?.target].flat()[0]);
  const started = (meaning === 'pause' ? changed?.cuts : changed?.outages)?.at(-1);
  if (meaning && started) {
    meanings = { ...meanings, [started.id]: meaning };
    yield* remember(MEANINGS, meanings);
  }
  return machines.map((machine) => {
    const pause = machine.cuts.find(({ id }) => meanings[id] === 'pause');
    const isKilled = machine.outages.some(({ id }) => meanings[id] !== 'stop') || machine.isInZoneOutage;
    const isOn = machine.startedAt !== undefined;
    return {
      ...machine,
      id: sha256Hex(`container ${machine.name}`),
      state: !isOn ? 'exited' : pause ? 'paused' : 'running',
      exitCode: isOn ? 0 : isKilled ? KILLED : STOPPED,
      cuts: machine.cuts.filter((cut) => cut !== pause),
      ...(pause && { pause }),
    };
  });
}

/** What the daemon refuses. It is printed without the program's name. */
export class DaemonError extends Failure {
  constructor(readonly why: string) {
    super(`Error response from daemon: ${why}`);
  }
}

/** Prints what the daemon refuses as Docker does. */
export function* reporting(io: Io, work: Run): Run {
  try {
    return yield* work;
  } catch (error) {
    if (!(error instanceof DaemonError)) throw error;
    io.err(error.message);
    if (error.why.startsWith('No such container') && (yield* recall(CONTAINERS)) === undefined)
      io.err(`${OWN_PREFIX}docker ps -a lists the containers on the laptop. ${OF_APPS}`);
    return 1;
  }
}

/** @translate notes */
export const OF_APPS = 'For the containers of pods, ask kubectl. `kubectl get pods` lists them.';

/** Goes on with the next operand when the daemon refuses one. */
export function* forEach(io: Io, operands: readonly string[], work: (operand: string) => Run): Run {
  let code = 0;
  for (const operand of operands) code = (yield* reporting(io, work(operand))) || code;
  return code;
}

export type AnyContainer = NodeContainer | LaptopContainer;

/** Whether `docker run` has made it. */
export const isOwn = (one: AnyContainer): one is LaptopContainer => 'spec' in one;

/** By its name, or by the beginning of its id. */
export function containerNamed<One extends AnyContainer>(all: readonly One[], wanted: string): One {
  const named = all.find(({ name }) => name === wanted.replace(/^\//, ''));
  const [found, another]: readonly One[] = named
    ? [named]
    : all.filter(({ id }) => wanted !== '' && id.startsWith(wanted));
  if (another) throw new DaemonError(`multiple IDs found with provided prefix: ${wanted}`);
  if (found === undefined) throw new DaemonError(`No such container: ${wanted}`);
  return found;
}
