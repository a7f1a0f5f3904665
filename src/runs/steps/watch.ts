import type { Message, SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { sum } from '../../model/lists.ts';
import { shareOfStrain, throttledShareOf } from '../../model/pictures/load.ts';
import { type LineSummary, summaryOf } from '../../model/protocol/ran-line.ts';
import {
  type Condition,
  type Conditions,
  isTriedInCopy,
  MEASURES,
  type Measure,
} from '../../model/steps/conditions.ts';
import { commandLine, outputLine, type PrintedLine } from '../../model/steps/printed-lines.ts';
import {
  appsOf,
  ask,
  containersOf,
  endpointsOf,
  hasStopped,
  hostsOf,
  loadOf,
  loadsOf,
  objectsOf,
  podsOf,
  rulesOf,
} from './counting.ts';
import { isWithin } from './fields.ts';
import { permissionsBeyond } from './permissions.ts';
import { allowed, files, logLines, reached, succeeded, TEST_REQUESTS } from './probes.ts';
import { linesPrinted, linesThatRan } from './ran.ts';
import { ranLinesSince, type TerminalLengths, terminalLengths, withoutEscapes } from './typed-commands.ts';

/** Lessons type at a terminal of their own: the reader's stays free. */
export const TERMINAL = 'lesson';

const percentOf = (shares: readonly number[]): number => Math.round(100 * Math.max(0, ...shares));
const partOf = (address: string): string => address.slice(0, address.indexOf('@'));

/** Counts what conditions ask for in one cluster, from the moment at which it is made. */
export class Watch {
  readonly cluster: SimulatedCluster;
  readonly since: number;
  /** What needs a copy of the cluster and did not hold is not tried again within so much virtual time. */
  retryMs = 0;
  /** Command lines that were typed since. */
  readonly commands: string[] = [];
  readonly start: SimulatedCluster;
  private readonly oldPods: ReadonlySet<unknown>;
  /** Kept only where `start` is the cluster itself, which moves on. */
  private readonly oldApps: readonly KubernetesObject[] | undefined;
  private readonly oldRequests: ReadonlyMap<string, number>;
  private readonly oldRevision: number;
  private oldUids: ReadonlySet<unknown> | undefined;
  private readonly oldText: TerminalLengths;
  private readonly failedAt = new Map<string, number>();
  private readonly messages = new Map<string, number>();
  private readonly versions = new Map<string, Set<unknown>>();

  /** `start` is the same cluster at an earlier moment, from which to count instead. */
  constructor(cluster: SimulatedCluster, start = cluster) {
    this.cluster = cluster;
    this.start = start;
    this.since = start.now;
    this.oldPods = new Set(start.list('Pod').map(({ metadata }) => metadata.uid));
    this.oldApps = start === cluster ? appsOf(start) : undefined;
    this.oldRequests = new Map(this.tallies(start));
    this.oldRevision = start.store()?.revision ?? 0;
    this.oldText = terminalLengths(start);
  }

  /** The cluster as it was at the start, unless that is the one which moves on. */
  get earlier(): SimulatedCluster | undefined {
    return this.start === this.cluster ? undefined : this.start;
  }

  see({ from, to, periodic }: Message): void {
    if (periodic) return;
    const way = `${partOf(from)} to ${partOf(to)}`;
    this.messages.set(way, (this.messages.get(way) ?? 0) + 1);
  }

  /** The first condition that does not hold. Those that need a copy of the cluster are looked at last. */
  unmet(conditions: Conditions = []): Condition | undefined {
    const all = [conditions].flat();
    const isUnmet = (one: Condition): boolean => !isTriedInCopy(one) && !this.isMet(one);
    // Writes are counted only when they are looked at, so a list that may have them is gone through to its end.
    const first = all.some(({ writes, any, not }) => writes ?? any ?? not) ? all.filter(isUnmet)[0] : all.find(isUnmet);
    if (first !== undefined) return first;
    const costly = all.filter(isTriedInCopy);
    return costly.find((one) => this.hasJustFailed(one)) ?? costly.find((one) => !this.isMetInCopy(one));
  }

  holds(conditions?: Conditions): boolean {
    return this.unmet(conditions) === undefined;
  }

  private isMet(condition: Condition): boolean {
    const usual = (condition.reaches ?? condition.connects) ? TEST_REQUESTS : undefined;
    return isWithin(this.count(condition), condition.seconds ?? condition.count ?? usual);
  }

  private hasJustFailed(condition: Condition): boolean {
    return this.cluster.now < (this.failedAt.get(JSON.stringify(condition)) ?? -Infinity) + this.retryMs;
  }

  private isMetInCopy(condition: Condition): boolean {
    const isMet = this.isMet(condition);
    if (!isMet) this.failedAt.set(JSON.stringify(condition), this.cluster.now);
    return isMet;
  }

  count(condition: Condition): number {
    if (condition.any) return condition.any.filter((one) => this.holdsNow(one)).length;
    if (condition.not) return this.holdsNow(condition.not) ? 0 : 1;
    const measure = MEASURES.find((name) => condition[name] !== undefined);
    if (measure === undefined) return Math.round((this.cluster.now - this.since) / 1000);
    return this.measures[measure](String(condition[measure]), condition);
  }

  private holdsNow(conditions: Conditions): boolean {
    return [conditions].flat().every((one) => this.isMet(one));
  }

  /** What the terminal has shown since. */
  get printed(): PrintedLine[] {
    const typed = this.commands.flatMap((command) => command.trim().split('\n'));
    const lines = withoutEscapes(this.cluster.terminal(TERMINAL, this.oldText[TERMINAL]).text).split('\n');
    const ran = ranLinesSince(this.cluster, TERMINAL, this.oldText[TERMINAL]);
    const printed: PrintedLine[] = [];
    let summary: LineSummary | undefined;
    for (const line of lines) {
      const command = typed[0] !== undefined && line.endsWith(typed[0]) ? typed.shift() : undefined;
      const text = line.slice(0, line.length - (command?.length ?? 0)).replace(/[$>] $/, '');
      if (text.trim() !== '') printed.push(outputLine(text, summary));
      if (!command) continue;
      // The further lines of a long command, and what is typed into a program, belong to the command before.
      const index = ran.findIndex((one) => command.startsWith(one.text.split('\n')[0] ?? ''));
      const begun = ran.splice(0, index + 1).at(-1);
      if (begun) summary = summaryOf(begun);
      printed.push(commandLine(command, summary));
    }
    return printed;
  }

  private get uidsAtStart(): ReadonlySet<unknown> {
    this.oldUids ??= new Set(
      [...(this.start.store()?.keys.values() ?? [])]
        .filter(({ createRevision }) => createRevision <= this.oldRevision)
        .map(({ value }) => value.metadata?.uid),
    );
    return this.oldUids;
  }

  private get appsAtStart(): readonly KubernetesObject[] {
    return this.oldApps ?? appsOf(this.start);
  }

  private readonly measures: Readonly<Record<Measure, (which: string, condition: Condition) => number>> = {
    pods: (which, condition) => podsOf(this.cluster, which, condition, this.oldPods).length,
    restarts: (which, condition) =>
      sum(
        podsOf(this.cluster, which, condition, this.oldPods).flatMap(
          ({ status }) => status?.containerStatuses?.map(({ restartCount }) => restartCount) ?? [],
        ),
      ),
    containers: (which, condition) =>
      sum(podsOf(this.cluster, which, condition, this.oldPods).map((pod) => containersOf(this.cluster, pod))),
    objects: (which, condition) => {
      const all = objectsOf(this.cluster, which, condition, this.earlier);
      if (condition.are !== 'old' && condition.are !== 'new') return all.length;
      return all.filter(({ metadata }) => this.uidsAtStart.has(metadata.uid) === (condition.are === 'old')).length;
    },
    writes: (which, condition) => {
      const now = objectsOf(this.cluster, which, condition)[0]?.metadata;
      const before = objectsOf(this.start, which, condition)[0]?.metadata;
      // The page makes a new watch for each look, which then knows only the start and the present.
      const seen = this.versions.get(which) ?? new Set([before?.resourceVersion]);
      if (before !== undefined && before.uid !== now?.uid) seen.add(undefined);
      this.versions.set(which, seen.add(now?.resourceVersion));
      return seen.size - 1;
    },
    stoppedApps: (which) =>
      this.appsAtStart.filter((app) => ['all', app.metadata.name].includes(which) && hasStopped(this.cluster, app))
        .length,
    endpoints: (which, condition) => endpointsOf(this.cluster, which, condition).length,
    rules: (which, { node, namespace }) =>
      Math.min(
        ...(node ? [node] : hostsOf(this.cluster, 'kubelet')).map(
          (host) => rulesOf(this.cluster, host, which, namespace).length,
        ),
      ),
    requests: (which, { of }) => {
      const grown = this.tallies(this.cluster, of)
        .filter(([key]) => key.startsWith(which))
        .map(([key, count]) => Math.max(0, count - (this.oldRequests.get(key) ?? 0)));
      return sum(which === 'pods' ? grown.map(Math.sign) : grown);
    },
    load: (which, { of }) => loadOf(this.cluster, which, of),
    queued: (which, condition) => sum(loadsOf(this.cluster, which, condition).map(({ queued }) => queued)),
    throttled: (which, condition) => percentOf(loadsOf(this.cluster, which, condition).map(throttledShareOf)),
    strain: (which, { node }) =>
      percentOf(
        ask(this.cluster, 'strains', { node }).flatMap((one) => (one.what === which ? shareOfStrain(one) : [])),
      ),
    messages: (way) => this.messages.get(way) ?? 0,
    running: (part, { node }) => hostsOf(this.cluster, part).filter((host) => (node ?? host) === host).length,
    faults: (kind) => this.cluster.faults.filter(({ fault }) => fault.kind === kind).length,
    output: (_, condition) => linesPrinted(this.cluster, this.oldText, condition),
    ran: (_, condition) => linesThatRan(this.cluster, this.oldText, condition),
    logs: (which, condition) => logLines(this.cluster, which, condition),
    file: (path, condition) => files(this.cluster, path, condition),
    reaches: (to, condition) => reached(this.cluster, to, condition),
    connects: (to, condition) => reached(this.cluster, to, condition),
    can: (what, condition) => allowed(this.cluster, what, condition),
    canBeyond: (listed, condition) => permissionsBeyond(this.cluster, listed, condition),
    succeeds: (command, condition) => succeeded(this.cluster, command, condition),
  };

  /** All that users have counted, each under a key that begins with what it is. */
  private tallies(cluster: SimulatedCluster, users?: string): (readonly [string, number])[] {
    return cluster.usersCounts().flatMap(({ name, since, total, endpoints }) => {
      if (users !== undefined && users !== name) return [];
      const unanswered = total.failed + total.refused + total.lost;
      const counts = [
        ...Object.entries({ answered: total.answered, unanswered, ended: total.answered + unanswered }),
        ...endpoints.map(({ address, answered }) => [`pods ${address}`, answered] as const),
      ];
      return counts.map(([what, count]) => [`${what} ${name} ${since}`, count] as const);
    });
  }
}
