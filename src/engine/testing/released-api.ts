/** The names that the package has released. This file stops compiling when one is gone, as programs would. */
import type { FaultKind, SimulatedCluster } from '../index.ts';

export type {
  About,
  Act,
  ActiveFault,
  ApplyResult,
  BalancerView,
  Caption,
  Cause,
  CauseEnd,
  CloudView,
  Cluster,
  ClusterOptions,
  ComponentView,
  Consequence,
  Consequences,
  Crash,
  EndpointTally,
  EtcdCommand,
  Failure,
  Fault,
  FaultKind,
  FaultOption,
  Flight,
  FlightHop,
  FollowedRequest,
  Frame,
  HealthLine,
  Latency,
  LookUp,
  MachineRole,
  MachineSpec,
  MachineView,
  Mark,
  Match,
  Message,
  MessageView,
  Moment,
  NodeRules,
  ObjectRef,
  Outcome,
  OutcomePoll,
  Packet,
  Piece,
  PortView,
  Position,
  RequestEnd,
  RequestLike,
  RestRequest,
  RestResponse,
  RuleCounts,
  SchedulingDecision,
  SecondTally,
  Snapshot,
  Span,
  Status,
  Stop,
  Tally,
  TerminalSize,
  TerminalView,
  Trace,
  Traffic,
  UsersSpec,
  UsersView,
  WatchEvent,
  WayIn,
} from '../index.ts';
export {
  continueFrom,
  createCluster,
  FAULT_KINDS,
  FaultError,
  GroupError,
  isLastPiece,
  Lookahead,
  lineOfField,
  nearestTick,
  OptionsError,
  perform,
  ReadOnlyCall,
  randomFault,
  restore,
  SimulatedCluster,
  unanswered,
} from '../index.ts';

/** The manual promises that this union never changes. All others may grow. */
export const FAULT_TARGETS: Readonly<Record<FaultKind['on'], true>> = {
  machine: true,
  component: true,
  etcd: true,
  sides: true,
  pod: true,
  image: true,
  cluster: true,
};

export type ReleasedMembers = Pick<
  SimulatedCluster,
  | 'kernel'
  | 'calls'
  | 'now'
  | 'options'
  | 'faults'
  | 'settled'
  | 'apply'
  | 'parse'
  | 'submitApply'
  | 'applied'
  | 'lineOf'
  | 'submitRequest'
  | 'submitTyped'
  | 'submitEdited'
  | 'submitDownload'
  | 'completions'
  | 'terminal'
  | 'answered'
  | 'submitGroupChange'
  | 'groupChanged'
  | 'request'
  | 'submit'
  | 'watch'
  | 'delete'
  | 'inject'
  | 'startFault'
  | 'planned'
  | 'heal'
  | 'ask'
  | 'stopAsking'
  | 'isAsked'
  | 'isTypedIn'
  | 'users'
  | 'usersTotal'
  | 'follow'
  | 'advance'
  | 'nextFaultAt'
  | 'advanceTo'
  | 'outlive'
  | 'position'
  | 'advanceToPosition'
  | 'step'
  | 'runUntil'
  | 'settle'
  | 'get'
  | 'list'
  | 'store'
  | 'schedulingDecision'
  | 'iptablesSave'
  | 'rules'
  | 'ruleCounts'
  | 'eventsOf'
  | 'logs'
  | 'pathOf'
  | 'why'
  | 'effects'
  | 'trace'
  | 'message'
  | 'snapshot'
  | 'moment'
  | 'fork'
  | 'digest'
  | 'observe'
  | 'publish'
  | 'run'
>;
