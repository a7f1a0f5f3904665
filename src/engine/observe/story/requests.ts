import type { Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { isIdle } from '../../../model/network/service-workloads.ts';
import { keyOf, splitKey } from '../../../model/objects/keys.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { says } from '../../../model/says.ts';
import { causeOfFailure } from '../../../model/traffic/failure-cause.ts';
import { unservedOf } from '../../../model/traffic/tallies.ts';
import type {
  CallTally,
  EndpointTally,
  Failure,
  FollowedRequest,
  RequestLike,
  Tally,
  UsersView,
} from '../../../model/views/users.ts';
import type { BeatFact, Counted, FailedCall } from '../../../words/beat-facts.ts';
import { wantedBy } from '../../packets/target.ts';
import { distinct } from './lists.ts';

/** What has to be asked of a cluster to tell how its users fare. */
export interface Asked {
  readonly now: number;
  readonly isAsked: boolean;
  users(): readonly UsersView[];
  usersTotal(): Tally;
  shownTotal(names?: readonly string[]): Tally;
  get(kind: string, namespace: string | null, name: string): KubernetesObject | undefined;
  list(kind: string, namespace?: string): readonly KubernetesObject[];
  follow(which: RequestLike): FollowedRequest | undefined;
}

/** All requests that had ended by a moment. */
interface Sample extends Counted {
  readonly at: number;
}

/** A change is watched for a minimum time and number of requests before it is described, up to a time limit. */
const WATCH = { leastMs: 2_500, requests: 12, mostMs: 10_000 } as const;
/** Failures are over when so many of them would have come meanwhile at their rate: chance does that once in 100,000 times. */
const MISSED_FAILURES = 11.5;
/** So long after a failure, it is worth looking whether that was the last. */
const QUIET_MS = 500;
/** A request that begins to hang changes no total. Looking for those is costly, so it is done only this often. */
const HANGING_MS = 100;
/** Of more pods than these some may not have been asked lately, so that their number is not known. */
const FEW_PODS = 6;

const UNSERVED: RequestLike = { isBad: true, asUsersSee: true };

const between = (from: Counted, to: Counted): Counted => ({
  requests: to.requests - from.requests,
  unanswered: Math.max(0, to.unanswered - from.unanswered),
});

const podsAskedBy = ({ endpoints }: UsersView): EndpointTally[] => endpoints.filter(({ lately }) => lately.sent > 0);

/** The name of the Service, Gateway or host that they call. */
const targetOf = ({ spec }: UsersView): string => spec.host ?? wantedBy(spec).host;

/** What has stopped the request itself, or the last of the calls that were made for it. */
function rootFailureOf({ failure, calls }: FollowedRequest): Failure | undefined {
  const call = failure?.because === 'call-failed' ? calls?.find(({ to }) => to === failure.service) : undefined;
  return call ? rootFailureOf(call.request) : failure;
}

const namesOf = (call: { readonly from: string; readonly to: string } | undefined): FailedCall =>
  call ? { caller: splitKey(call.from).name, callee: splitKey(call.to).name } : {};

function failedCallOf({ failure, calls }: Partial<FollowedRequest> = {}): FailedCall {
  return namesOf(failure?.because === 'call-failed' ? calls?.find(({ to }) => to === failure.service) : undefined);
}

/** Whether a step tells of what has stopped a request: a node that cannot be reached, or the pods of a Service without a ready one. */
function explains({ fact, objects }: Pick<Beat, 'fact' | 'objects'>, failure: Failure): boolean {
  if (failure.because === 'no-power' || failure.because === 'wire-cut')
    return says(
      fact,
      'node-closed',
      'node-opened',
      'nodes-joined',
      'nodes-silent',
      'nodes-back',
      'nodes-ready',
      'node-unwell',
      'node-tainted',
    );
  if (failure.because !== 'rejected' && failure.because !== 'no-backend') return false;
  const [namespace = '', name = ''] = failure.service?.split('/') ?? [];
  return objects.includes(keyOf('Service', namespace, name));
}

/** One in so many pods loses its requests. That is also the share of requests only if it is the same for every caller. */
export function lostShareOf(users: readonly UsersView[]): number | undefined {
  const asked = users.map(podsAskedBy).filter((pods) => pods.length > 0);
  const [oneIn = 0, other] = new Set(
    asked.map((pods) => pods.length / pods.filter(({ lately }) => lately.lost).length),
  );
  return !other && asked.flat().length <= FEW_PODS && Number.isInteger(oneIn) && oneIn > 1 ? oneIn : undefined;
}

/** Watches the counts of users while a story is found, and says when they begin to be answered, to fail, or to be well again. */
export class RequestWatch {
  private readonly cluster: Asked;
  private readonly samples: Sample[];
  /** The users whose pod was gone before the story began: that their requests fail is no news. */
  private readonly withoutSender: readonly string[];
  /** How many answers each group of users had when the story began. */
  private readonly answeredBefore: ReadonlyMap<string, number>;
  private state: 'new' | 'well' | 'failing';
  /** Just before what is being watched began, and just after the last failure. */
  private since: Sample | undefined;
  private failed: Sample;
  /** Whether failures were told as they happened. */
  hasToldFailures = false;
  private hasTold = false;
  /** Why the last request failed that was looked at, and when that was. */
  private cause: FailedCall & { because?: string; status?: number } = {};
  /** What has stopped each of the requests that were looked at. */
  private readonly obstacles: { readonly at: number; readonly failure: Failure }[] = [];
  private causeAt = Number.NEGATIVE_INFINITY;
  /** How many requests had ended when the users' own figures were last read, which is costly. */
  private checked = -1;
  /** Since when the figure beside the users has said that all are served, after the last failure. */
  private servedAt: number | undefined;
  /** How many have failed since that began. A lost request may still be answered, so the total can fall meanwhile. */
  private failures = 0;
  /** The last sample that was really taken, and the sum of the totals then. */
  private taken: { readonly sample: Sample; readonly ended: number } | undefined;

  constructor(cluster: Asked) {
    this.cluster = cluster;
    const users = cluster.users();
    this.withoutSender = users.flatMap(({ name, isAsking, failure }) =>
      !isAsking && failure?.because === 'no-sender' ? name : [],
    );
    this.answeredBefore = new Map(users.map(({ name, total }) => [name, total.answered]));
    const first = this.sample();
    const lately = users.flatMap(({ seconds, isAsking }) => (isAsking ? seconds.slice(-3) : []));
    const fails = lately.some((second) => unservedOf(second) > 0);
    this.samples = [first];
    this.failed = first;
    this.state = fails ? 'failing' : lately.some(({ answered }) => answered > 0) ? 'well' : 'new';
    this.since = fails ? first : undefined;
  }

  /** Whether a little more time may bring something to tell. */
  get isUndecided(): boolean {
    return this.since !== undefined || (this.state === 'new' && this.cluster.isAsked);
  }

  /** Looks at the counts; what there is to tell now, if anything. */
  see(): BeatFact | undefined {
    const before = this.samples.at(-1) as Sample;
    const now = this.sample();
    const hasFailed = now.unanswered > before.unanswered;
    // This comes before any change, because it stops the work if a part of the engine has yet to be downloaded.
    if (hasFailed && now.at - this.causeAt >= WATCH.leastMs) {
      this.findCause();
      this.causeAt = now.at;
    }
    if (now.requests !== before.requests) this.samples.push(now);
    if (hasFailed) {
      this.failed = now;
      this.failures += now.unanswered - before.unanswered;
      this.servedAt = undefined;
    }
    if (hasFailed || (this.state === 'new' && now.requests > before.requests)) this.since ??= { ...before, at: now.at };
    if (this.since === undefined) return undefined;
    const fact = this.state === 'failing' ? this.healed(this.since, now) : this.changed(this.since, now);
    this.hasTold ||= fact !== undefined;
    this.hasToldFailures ||= fact !== undefined && fact.say !== 'requests-answered';
    return fact;
  }

  /** What became of the requests between two moments; undefined when there were none. */
  during(from: number, to: number): Counted | undefined {
    const by = (time: number): Sample => this.samples.findLast(({ at }) => at <= time) ?? (this.samples[0] as Sample);
    const counted = between(by(from), by(to));
    return counted.requests > 0 ? counted : undefined;
  }

  /** The same, to be said beside a step. Failures are left out if they would seem to have a cause that is not theirs. */
  beside(step: Pick<Beat, 'fact' | 'objects' | 'from' | 'to'>): Counted | undefined {
    const counted = this.during(step.from, step.to);
    const seen = this.obstacles.filter(({ at }) => at >= step.from - WATCH.leastMs && at <= step.to);
    return counted?.unanswered === 0 || seen.some(({ failure }) => explains(step, failure)) ? counted : undefined;
  }

  /** What all of a story has cost the users, unless that has been told on the way. */
  sum(until: number): BeatFact | undefined {
    const counted = this.during(0, until);
    if (counted === undefined || this.hasToldFailures) return undefined;
    if (counted.unanswered > 0) return { say: 'requests-counted', ...counted, ...this.cause };
    if (this.hasTold || counted.requests < WATCH.requests) return undefined;
    const answered = this.cluster
      .users()
      .filter(({ name, total }) => total.answered > 0 && total.answered !== this.answeredBefore.get(name));
    // Only the latest address that a script has called is known, so the sentence could not say what it counts.
    if (answered.some(({ isScript }) => isScript)) return undefined;
    return { say: 'requests-counted', ...counted, targets: distinct(answered, targetOf) };
  }

  /** When the users began to fare as they do now, or last failed. */
  get changedAt(): number {
    return this.state === 'failing' ? (this.since?.at ?? 0) : this.failed.at;
  }

  /** It is looked up at once, because only now does the cluster show whether the pod is stopping. */
  private findCause(): void {
    if (this.isOnlyHanging) {
      const { lostCall } = this;
      this.cause = { because: 'call-failed', ...namesOf(lostCall) };
      this.noteObstacle(lostCall?.lostBy);
      return;
    }
    const request = this.cluster.follow(UNSERVED);
    const { failure, status, about } = request ?? {};
    this.noteObstacle(request && rootFailureOf(request));
    const isOfPod = typeof about === 'object' && about.kind === 'Pod' && failure?.because !== 'no-sender';
    const pod = isOfPod ? this.cluster.get('Pod', about.namespace ?? null, about.name) : undefined;
    // An address that no pod has any more is that of one which has stopped, unless a fault has frozen the rules.
    const isGone = failure?.because === 'nobody-there' && about === undefined;
    const isStopping = isGone || (isOfPod && (pod === undefined || pod.metadata.deletionTimestamp !== undefined));
    const because = this.selectsNothing(failure) ? 'no-match' : this.causeOf(failure);
    this.cause = { because: isStopping ? 'pod-stopping' : because, status, ...failedCallOf(request) };
  }

  private noteObstacle(failure: Failure | undefined): void {
    if (failure) this.obstacles.push({ at: this.cluster.now, failure });
  }

  private get lostCall(): CallTally | undefined {
    return this.cluster
      .users()
      .flatMap(({ calls = [] }) => calls)
      .find(({ lostBy }) => lostBy);
  }

  /** A request finds no address also when what it asks for does not exist. */
  private causeOf(failure: Failure | undefined): string | undefined {
    // A rule that belongs to no Service says nothing about ready pods.
    if (failure?.because === 'rejected' && failure.service === undefined) return 'dropped';
    if (failure?.because !== 'no-address') return causeOfFailure(failure);
    const { kind, namespace, name } = splitKey(failure.name);
    if (this.cluster.get(kind, namespace, name) !== undefined) return failure.because;
    return kind === 'Gateway' ? 'no-gateway' : 'no-service';
  }

  /** Whether some requests hang on a call that was lost. */
  private get isHanging(): boolean {
    return this.cluster.shownTotal().lost > this.cluster.usersTotal().lost;
  }

  /** Such a request cannot be followed until it ends, and one that has ended may have failed for another reason. */
  private get isOnlyHanging(): boolean {
    if (!this.isHanging) return false;
    const latest = this.cluster.follow(UNSERVED);
    return latest === undefined || latest.endsAt !== undefined;
  }

  /** Whether it failed at a Service that selects no pod, ready or not, and none that is about to be created. */
  private selectsNothing(failure: Failure | undefined): boolean {
    if (failure?.because !== 'rejected' && failure?.because !== 'no-backend') return false;
    const [namespace = '', name = ''] = failure.service?.split('/') ?? [];
    const service = this.cluster.get('Service', namespace, name) as Service | undefined;
    return service !== undefined && isIdle(this.cluster, service);
  }

  private sample(): Sample {
    const { cluster, withoutSender, taken } = this;
    const own = cluster.usersTotal();
    const ended = own.answered + unservedOf(own);
    if (taken?.ended === ended && cluster.now < taken.sample.at + HANGING_MS)
      return { ...taken.sample, at: cluster.now };
    const total = cluster.shownTotal();
    const unsent = withoutSender.length > 0 ? unservedOf(cluster.shownTotal(withoutSender)) : 0;
    const unanswered = unservedOf(total) - unsent;
    const sample = { at: cluster.now, requests: total.answered + unanswered, unanswered };
    this.taken = { sample, ended };
    return sample;
  }

  private changed(since: Sample, now: Sample): BeatFact | undefined {
    const counted = between(since, now);
    const ms = now.at - since.at;
    const isFew = counted.unanswered > 0 && counted.requests < WATCH.requests && this.cluster.isAsked;
    if (ms < (isFew ? WATCH.mostMs : WATCH.leastMs)) return undefined;
    // A few that were lost a while ago are counted at the end.
    if (counted.unanswered > 0 && between(this.failed, now).requests * 2 < counted.requests) {
      this.state = 'failing';
      return this.failure(counted);
    }
    const isFirst = this.state === 'new';
    this.state = 'well';
    this.since = undefined;
    this.failures = 0;
    if (!isFirst) return undefined;
    // The teller counts the Service's ready pods at the end of the step.
    return { say: 'requests-answered', service: this.cluster.users().at(-1)?.service, pods: 0 };
  }

  private healed(since: Sample, now: Sample): BeatFact | undefined {
    const { requests } = between(since, this.failed);
    // Until their rate is known, that of one pod among a few.
    const rate = requests < WATCH.requests ? 1 / FEW_PODS : Math.min(1, Math.max(1, this.failures) / requests);
    this.noteServed(now);
    if (this.servedAt === undefined) return undefined;
    if (between(this.failed, now).requests * rate < MISSED_FAILURES || now.at - this.failed.at < WATCH.leastMs)
      return undefined;
    // The figure beside the users has to say the same.
    if (!this.areAllServed) {
      this.servedAt = undefined;
      return undefined;
    }
    this.state = 'well';
    this.since = undefined;
    this.failures = 0;
    // Some that were counted as lost have been answered after all.
    const failed = since === this.samples[0] ? 0 : between(since, now).unanswered;
    return { say: 'requests-healed', unanswered: failed, since: this.servedAt };
  }

  private noteServed({ at, requests }: Sample): void {
    if (this.servedAt !== undefined || requests === this.checked || at - this.failed.at < QUIET_MS) return;
    this.checked = requests;
    if (this.areAllServed) this.servedAt = at;
  }

  private get areAllServed(): boolean {
    return this.cluster.users().every(({ isAsking, served }) => !isAsking || (served?.percent ?? 100) === 100);
  }

  private failure(counted: Counted): BeatFact {
    if (this.isOnlyHanging)
      return { say: 'requests-fail', ...counted, because: 'call-failed', ...namesOf(this.lostCall) };
    const request = this.cluster.follow(UNSERVED);
    const { failure, endpoint, status } = request ?? {};
    const users = this.cluster.users();
    const node = users.flatMap(podsAskedBy).find(({ address }) => address === endpoint)?.node;
    const oneIn = failure?.because === 'no-power' && !this.isHanging ? lostShareOf(users) : undefined;
    return {
      say: 'requests-fail',
      ...counted,
      because: this.causeOf(failure),
      node,
      status,
      ...failedCallOf(request),
      ...(oneIn && { oneIn }),
    };
  }
}
