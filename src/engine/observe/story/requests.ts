import { splitKey } from '../../../model/objects/keys.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { causeOfFailure } from '../../../model/traffic/failure-cause.ts';
import { unservedOf } from '../../../model/traffic/tallies.ts';
import type { EndpointTally, Tally, UsersView } from '../../../model/views/users.ts';
import type { BeatFact, Counted, FailedCall } from '../../../words/beat-facts.ts';
import { wantedBy } from '../../packets/target.ts';
import { rejectingServiceOf } from '../diagnosis/cause.ts';
import type { Loss, Traffic } from '../happenings/happening.ts';
import { isIn } from './categories.ts';
import { distinct } from './lists.ts';

/** The users as the page shows them, with whom a story has to agree. */
export interface Watched {
  readonly now: number;
  readonly isAsked: boolean;
  users(): readonly UsersView[];
  shownTotal(names?: readonly string[]): Tally;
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
/** Of more pods than these some may not have been asked lately, so that their number is not known. */
const FEW_PODS = 6;

const between = (from: Counted, to: Counted): Counted => ({
  requests: to.requests - from.requests,
  unanswered: Math.max(0, to.unanswered - from.unanswered),
});

const podsAskedBy = ({ endpoints }: UsersView): EndpointTally[] => endpoints.filter(({ lately }) => lately.sent > 0);

/** The name of the Service, Gateway or host that they call. */
const targetOf = ({ spec }: UsersView): string => spec.host ?? wantedBy(spec).host;

/** Why a request has failed, as its user sees it. Of what an app does for it, only a call to another app has a name. */
function reasonOf({
  call,
  isRelayed,
  failure,
  lacking,
  status,
}: Loss): FailedCall & { because?: string; status?: number } {
  if (call) return { because: 'call-failed', status, caller: splitKey(call.from).name, callee: splitKey(call.to).name };
  if (isRelayed) return { status };
  // A rule that belongs to no Service says nothing about ready pods.
  if (failure?.because === 'rejected' && failure.service === undefined) return { because: 'dropped', status };
  return { because: lacking && lacking !== 'no-match' ? lacking : causeOfFailure(failure), status };
}

/** In hindsight, a story also says what was behind it. */
function pastReasonOf(loss: Loss): ReturnType<typeof reasonOf> {
  const { call, isRelayed, cause, lacking } = loss;
  const because = cause?.is === 'stopping' ? 'pod-stopping' : lacking;
  return { ...reasonOf(loss), ...(because && !call && !isRelayed && { because }) };
}

/** Whether a step tells of what has stopped a request: a node that cannot be reached, or the pods of a Service without a ready one. */
function explains({ fact, objects }: Pick<Beat, 'fact' | 'objects'>, { failure }: Loss): boolean {
  if (failure?.because === 'no-power' || failure?.because === 'wire-cut') return isIn('node-state', fact.say);
  const isTurnedAway = failure?.because === 'rejected' || failure?.because === 'no-backend';
  return isTurnedAway && objects.includes(rejectingServiceOf(failure) ?? '');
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
  private readonly cluster: Watched;
  private readonly samples: Sample[];
  /** The users whose pod was gone before the story began: that their requests fail is no news. */
  private readonly withoutSender: readonly string[];
  /** How many answers each group of users had when the story began. */
  private readonly answeredBefore: ReadonlyMap<string, number>;
  private state: 'new' | 'well' | 'failing';
  /** Just before what is being watched began, and just after the last failure. */
  private since: Sample | undefined;
  private failed: Sample;
  private latest: Sample;
  /** Whether failures were told as they happened. */
  hasToldFailures = false;
  private hasTold = false;
  private readonly losses: (Loss & { readonly at: number })[] = [];
  /** How many requests had ended when the users' own figures were last read, which is costly. */
  private checked = -1;
  /** Since when the figure beside the users has said that all are served, after the last failure. */
  private servedAt: number | undefined;
  /** How many have failed since that began. A lost request may still be answered, so the total can fall meanwhile. */
  private failures = 0;

  constructor(cluster: Watched) {
    this.cluster = cluster;
    const users = cluster.users();
    this.withoutSender = users.flatMap(({ name, isAsking, failure }) =>
      !isAsking && failure?.because === 'no-sender' ? name : [],
    );
    this.answeredBefore = new Map(users.map(({ name, total }) => [name, total.answered]));
    const first = this.sampleOf(cluster.shownTotal());
    const lately = users.flatMap(({ seconds, isAsking }) => (isAsking ? seconds.slice(-3) : []));
    const fails = lately.some((second) => unservedOf(second) > 0);
    this.samples = [first];
    this.failed = first;
    this.latest = first;
    this.state = fails ? 'failing' : lately.some(({ answered }) => answered > 0) ? 'well' : 'new';
    this.since = fails ? first : undefined;
  }

  /** Whether a little more time may bring something to tell. */
  get isUndecided(): boolean {
    return this.since !== undefined || (this.state === 'new' && this.cluster.isAsked);
  }

  /** Call it after every message, with what the witness has seen of requests. It says what there is to tell now, if anything. */
  see(traffic: Traffic | undefined): BeatFact | undefined {
    const before = this.samples.at(-1) as Sample;
    this.latest = traffic ? this.sampleOf(traffic.total) : this.latest;
    const now = { ...this.latest, at: this.cluster.now };
    const hasFailed = now.unanswered > before.unanswered;
    for (const loss of traffic?.losses ?? [])
      if (!this.withoutSender.includes(loss.users)) this.losses.push({ ...loss, at: now.at });
    if (now.requests !== before.requests) this.samples.push(now);
    if (hasFailed) {
      this.failed = now;
      this.failures += now.unanswered - before.unanswered;
      this.servedAt = undefined;
    }
    if (hasFailed || (this.state === 'new' && now.requests > before.requests)) this.since ??= { ...before, at: now.at };
    if (this.since === undefined) return undefined;
    const wasFailing = this.state === 'failing';
    const fact = wasFailing ? this.healed(this.since, now) : this.changed(this.since, now);
    this.hasTold ||= fact !== undefined;
    this.hasToldFailures ||= fact !== undefined && (wasFailing || this.state === 'failing');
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
    const seen = this.losses.filter(({ at }) => at >= step.from - WATCH.leastMs && at <= step.to);
    return counted?.unanswered === 0 || seen.some((loss) => explains(step, loss)) ? counted : undefined;
  }

  /** What all of a story has cost the users, unless that has been told on the way. */
  sum(until: number): BeatFact | undefined {
    const counted = this.during(0, until);
    if (counted === undefined || this.hasToldFailures) return undefined;
    const loss = this.losses.findLast(({ at }) => at <= until);
    if (counted.unanswered > 0) return { say: 'requests-counted', ...counted, ...(loss && pastReasonOf(loss)) };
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

  private sampleOf(total: Tally): Sample {
    const { cluster, withoutSender } = this;
    const unsent = withoutSender.length > 0 ? unservedOf(cluster.shownTotal(withoutSender)) : 0;
    const unanswered = unservedOf(total) - unsent;
    return { at: cluster.now, requests: total.answered + unanswered, unanswered };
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
    const loss = this.losses.at(-1);
    const reason = loss && reasonOf(loss);
    // Requests that hang on a call are lost by pods that seem to answer.
    const isOfPods = reason?.because === 'no-power' && !this.losses.some(({ call }) => call);
    const oneIn = isOfPods ? lostShareOf(this.cluster.users()) : undefined;
    return { say: 'requests-fail', ...counted, ...reason, node: loss?.node, ...(oneIn && { oneIn }) };
  }
}
