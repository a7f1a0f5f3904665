/** Stores every cluster that a page shows as an entry of its own, so that no cluster ever takes the place of another. */
import { ENGINE_BUILD } from '../../../client/engine-connection.ts';
import { rememberVisit } from '../../kit/first-visit.ts';
import { isPersistent } from '../../kit/storage/persistent.ts';
import { type Saving, WorkStorage } from '../../kit/storage/work-storage.ts';
import { reportSaving } from '../../kit/unsaved.ts';
import { isOwnRun, markOwnFrom } from '../../session/authorship.ts';
import { type Drafts, draftsStore, hasDrafts, readDrafts } from '../../session/drafts.ts';
import { guideOf } from '../../session/guide.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { restoreUnsent, unsentNow } from '../../session/typed.ts';
import { clusterOfReleased, newId } from './clusters.ts';
import { contentsOf } from './contents.ts';
import { forgetPointers, pointTo, repoint } from './kept.ts';
import { draftsNow, follow, sightNow } from './moment.ts';
import type { Moment } from './read.ts';
import { releasedWork } from './released.ts';
import { restartPage } from './restart.ts';
import { beforeLeaving, Saver } from './saver.ts';
import { CLUSTER_FORMAT, type Contents, type StoredCluster, storedCluster } from './stored-cluster.ts';

/** Firefox asks its user before it promises to keep a site's data, so the page waits until there are so many inputs. */
const WORTH_KEEPING = 6;

/** The page in which work is kept. */
export interface Place {
  /** Under which the tab remembers its cluster. Nothing is kept while there is none. */
  addressOf(): string | undefined;
  /** The work goes on in this page of Learn, and not in the full page. */
  readonly isLearn?: boolean;
  /** The page's address has made its first cluster, and would make it again. */
  readonly beginsByAddress?: boolean;
}

/** The stored cluster that the page writes to. */
interface Entry {
  readonly id: string;
  /** The number of its run in this page. */
  readonly run: number;
  readonly isOwn: boolean;
  readonly storage: WorkStorage<StoredCluster>;
  readonly saver: Saver<StoredCluster>;
  newest?: StoredCluster;
}

/** A run as the engine has answered with it, and the page as it was when it asked. */
interface Taken {
  readonly run: number;
  readonly address: string;
  readonly moment: Moment;
  readonly contents: Contents;
  /** The address alone makes this cluster again. */
  readonly isOfAddress: boolean;
}

/** Shows a stored run. It resolves to false if the reader has cancelled that, or the run does not fit the page. */
type Show = (text: string, resumePoint: string | undefined) => Promise<boolean>;

export const keeperOf = perSession((session) => new Keeper(session));

export class Keeper {
  readonly #session: Session;
  #entry: Entry | undefined;
  #taken: Taken | undefined;
  /** How many stored clusters are being opened. Such a run has its entry already. */
  #opening = 0;
  /** The tab goes on pointing to a cluster that it could not open. */
  #hasTriedToOpen = false;
  /** Asks the engine for the shown run now. Undefined until keeping has started. */
  #keepNow: (() => void) | undefined;

  constructor(session: Session) {
    this.#session = session;
  }

  /** The id of the shown cluster, once it is stored. */
  get shownId(): string | undefined {
    return this.#entry?.run === this.#session.mirror.run ? this.#entry.id : undefined;
  }

  /** Keeps what is shown from now on, until the returned function is called. */
  start(place: Place): () => void {
    const session = this.#session;
    const keeping = new AbortController();
    const isWanted = (): boolean =>
      !keeping.signal.aborted && place.addressOf() !== undefined && !guideOf(session)?.isUnderWay;
    const ask = (): Promise<Taken | undefined> => this.#ask(place);
    const stopFollowing = follow(session, ask, (taken) => taken && this.#take(taken), isWanted);
    const keep = (isUrgent: boolean): void => {
      if (session.mirror.run > 0 && isWanted()) void ask().then((taken) => taken && this.#take(taken, isUrgent));
    };
    const stopHearing = session.source.subscribe(({ type }) => {
      if (type === 'died') this.#restart();
      // The engine answers in order, so an act is saved before it shows any output.
      if (type === 'replacing' || type === 'changed') keep(true);
    });
    this.#keepNow = () => keep(false);
    // The reader may have acted already.
    this.#keepNow();
    const saveAtOnce = (): void => void (isWanted() && this.#saveAtOnce());
    beforeLeaving(saveAtOnce, keeping.signal);
    return () => {
      saveAtOnce();
      keeping.abort();
      stopFollowing();
      stopHearing();
    };
  }

  /** Opens a stored cluster, which this tab then goes on writing. Unless it is shown, it stays exactly as it is. */
  async open(id: string, show: Show): Promise<'shown' | 'notShown' | 'gone'> {
    const session = this.#session;
    const storage = new WorkStorage(CLUSTER_FORMAT, id);
    this.#opening++;
    // The reader may go on to yet another cluster while the run's lesson is being opened.
    let loadedRun: number | undefined;
    const stopHearing = session.source.subscribe(({ type }) => {
      if (type === 'loaded') loadedRun ??= session.mirror.run;
    });
    try {
      const released = releasedWork().find(({ key }) => key === id);
      const kept = released ? undefined : await storage.take();
      const cluster = released ? clusterOfReleased(released) : CLUSTER_FORMAT.read(kept?.text ?? '');
      if (cluster === undefined) return 'gone';
      this.#hasTriedToOpen = true;
      const { moment, summary } = cluster;
      const point = kept?.resume?.build === ENGINE_BUILD ? kept.resume.point : undefined;
      const isShown = await show(JSON.stringify({ ...moment, drafts: undefined }), point);
      if (!isShown || loadedRun !== session.mirror.run) return 'notShown';
      if (summary.isOwn) markOwnFrom(session, session.mirror.run);
      this.#showDrafts(readDrafts(moment.drafts));
      restoreUnsent(session, cluster.unsent);
      const entry = this.#begin(session.mirror.run, summary.isOwn, released ? undefined : { id, storage });
      entry.newest = cluster;
      // What the reader did while the run was being opened has just been sent to the engine.
      this.#keepNow?.();
      return 'shown';
    } finally {
      stopHearing();
      this.#opening--;
      if (this.#entry?.storage !== storage) storage.close();
    }
  }

  /** The editor's present text is stored with the cluster that was shown. If there was none, it stays. */
  #showDrafts(stored: Drafts): void {
    const unstored = this.#entry === undefined ? draftsNow(this.#session) : undefined;
    const tabs = [...stored.tabs, ...(unstored?.tabs.filter(({ isUntouched }) => !isUntouched) ?? [])];
    const closed = [...stored.closed, ...(unstored?.closed ?? [])];
    if (this.#entry !== undefined || hasDrafts(stored))
      draftsStore(this.#session).setState(readDrafts({ ...stored, tabs, closed }));
  }

  /** Undefined if another run has taken the place of this one meanwhile. */
  async #ask({ addressOf, isLearn, beginsByAddress = false }: Place): Promise<Taken | undefined> {
    const session = this.#session;
    const { run } = session.mirror;
    const address = addressOf() as string;
    if (this.#opening > 0 && run !== this.#entry?.run) return undefined;
    const sight = sightNow(session);
    const drafts = draftsNow(session);
    const contents = { ...contentsOf(session), page: isLearn ? location.href : undefined };
    const answer = await session.source.query({ ask: 'ownRun', isQuick: true, sight });
    if (answer?.number !== run) return undefined;
    const isOfAddress = beginsByAddress && run === 1 && answer.hasOnlySetUp && contents.lesson === undefined;
    return { run, address, contents, moment: { ...answer.run, sight, drafts }, isOfAddress };
  }

  #take(taken: Taken, isUrgent = false): void {
    const { run, address, moment, contents, isOfAddress } = taken;
    this.#taken = taken;
    const { lesson } = contents;
    const unsent = unsentNow(this.#session);
    let entry = this.#entry;
    if (entry === undefined || entry.run < run) {
      if (isOfAddress && moment.drafts === undefined && unsent === undefined) {
        if (!this.#hasTriedToOpen) forgetPointers((pointer) => pointer.address === address);
        return;
      }
      // The tour does not offer earlier work.
      rememberVisit();
      entry = this.#begin(run, isOwnRun(this.#session, run));
    }
    if (entry.run !== run) return;
    entry.newest = storedCluster(moment, entry.isOwn, contents, unsent);
    if (isUrgent && moment.inputs.length >= WORTH_KEEPING) void isPersistent();
    if (isUrgent) entry.storage.saveAtOnce(entry.newest);
    pointTo({ address, id: entry.id, isResumed: lesson?.isUnsolved }, lesson === undefined);
    save(entry, entry.newest);
  }

  /** From now on the page writes to a new entry, or to one that it has taken. */
  #begin(run: number, isOwn: boolean, taken?: Pick<Entry, 'id' | 'storage'>): Entry {
    const id = taken?.id ?? newId();
    const storage = taken?.storage ?? new WorkStorage(CLUSTER_FORMAT, id, true);
    const report = (saving: Saving): void => {
      if (saving === 'taken') this.#fork(entry);
      else if (entry === this.#entry) reportSaving('run', saving === 'saved');
    };
    const saver = new Saver({ storage, build: ENGINE_BUILD, takePoint: () => this.#takePoint(), report });
    const entry: Entry = { id, run, isOwn, storage, saver };
    storage.onTaken(() => this.#fork(entry));
    this.#entry?.storage.close();
    this.#entry = entry;
    return entry;
  }

  /** Another tab has opened the cluster, as a duplicated tab does. This one goes on with a copy. */
  #fork(taken: Entry): void {
    if (taken !== this.#entry) return;
    taken.saver.stop();
    const copy = this.#begin(taken.run, taken.isOwn);
    copy.newest = taken.newest;
    this.#saveAtOnce();
    repoint(taken.id, copy.id);
    if (copy.newest) save(copy, copy.newest);
  }

  /** A lesson goes back to earlier moments by itself, and is marked by what has happened, so it is always replayed. */
  async #takePoint(): Promise<string | null> {
    const session = this.#session;
    if (guideOf(session) !== undefined) return null;
    return session.source.query({ ask: 'resumePoint', record: { ...session.mirror.record, messages: [] } });
  }

  /** The engine may have no time left to answer, but what the reader has written is known here. */
  #saveAtOnce(): void {
    const session = this.#session;
    const taken = this.#taken;
    if (taken?.run === session.mirror.run && taken.run !== this.#entry?.run && this.#opening === 0)
      this.#take({ ...taken, moment: { ...taken.moment, drafts: draftsNow(session) } });
    const entry = this.#entry;
    if (entry?.newest === undefined) return;
    const { moment, summary } = entry.newest;
    const isShown = entry.run === session.mirror.run;
    const drafts = isShown ? draftsNow(session) : moment.drafts;
    const unsent = isShown ? unsentNow(session) : entry.newest.unsent;
    entry.newest = storedCluster({ ...moment, drafts }, entry.isOwn, summary, unsent);
    entry.storage.saveAtOnce(entry.newest);
  }

  /** A run that has ended the worker while it was opened would do so again. */
  #restart(): void {
    this.#saveAtOnce();
    if (this.#opening === 0) restartPage(this.#session, this.#entry?.newest?.moment);
  }
}

function save({ saver }: Entry, cluster: StoredCluster): void {
  const { inputs, name, branches, shown, sight, drafts } = cluster.moment;
  const acts = `${inputs.length} ${branches?.shown.id}`;
  const names = branches?.others.map((branch) => branch.name);
  const results = inputs.filter(({ refused, failed }) => refused || failed).length;
  void saver.save(
    cluster,
    acts,
    JSON.stringify([name, names, results, shown, sight, drafts, cluster.unsent, cluster.summary.workloads]),
  );
}
