/**
 * Decides where a run gets stand-ins. A distinctive value is replaced wherever it stands. One that could also be a name,
 * such as `postgres`, is replaced where it is written as a Secret's value or a login, and where an experiment shows that
 * it reaches a Secret.
 */
import type { RunInput } from '../../model/runs/run.ts';
import type { Private } from '../../model/runs/sharing.ts';
import { type Observation, observe, type Seen, seenAs } from './observe.ts';
import { ShellValues, unquoted } from './shell-values.ts';
import { type Edit, inputAt, looseTexts, overlaps, rewritten, type Site, type Text, textAt, textsOf } from './texts.ts';
import { isDistinctive, isStandIn, isWholeWord, piecesOf, replacing, STAND_IN, sitesOf, standInFor } from './values.ts';
import { groupsIn, WORD, type Written } from './written.ts';
import { writtenEnvFiles } from './written-env-files.ts';
import { writtenLogins } from './written-logins.ts';
import { writtenRequests } from './written-requests.ts';
import { writtenSecrets } from './written-secrets.ts';

type Arrival = Extract<Seen, { is: 'value' }>;

/** Each replays a part of the run. What is left untried is listed among the other occurrences. */
const MOST_EXPERIMENTS = 80;
const MOST_OTHERS = 30;
/** So many of the latest texts that a shell was given are tried for each value that comes from none of them literally. */
const MOST_TRANSFORMED = 4;
/** The word that is piped into a command, or put into a variable. */
const GIVEN_TO_COMMAND =
  /(?:\b(?:echo|printf) +(?:-\w+ +|['"]?%s['"]? +)*(?=[^\n;|]*\|)|<<< *|(?:^|; *|export )\w+=)['"]?((?<=')[^'\n]{4,}|(?<=")[^"$`\n]{4,}|[^\s'"|;$&()`%-][^\s'"|;$&()`]{3,})/dgm;
const MARKER = 'probe7x3q';
/** What stands before a known value where it is used to log in. This never makes a value known. */
const AS_CREDENTIAL =
  /(?:(?:pass(?:word|wd)?|pwd|token)["']?(?:\s*[:=]|,?\s+"?value"?:)|requirepass["',]*|\s(?:-[uU]|--user(?:name)?=?))\s*["']?$/i;

export function writtenIn(texts: readonly Text[], inputs: readonly RunInput[] = []): Written[] {
  const shell = new ShellValues(texts);
  return [
    ...texts.flatMap((text) => [...writtenSecrets(text, shell, inputs), ...writtenLogins(text, shell)]),
    ...writtenEnvFiles(texts, shell),
    ...writtenRequests(texts),
  ];
}

export class StandIns {
  private readonly original: readonly RunInput[];
  private readonly observation: Observation;
  private readonly texts: readonly Text[];
  private readonly names: readonly string[];
  private readonly published: readonly Text[];
  private readonly publishedValues: ReadonlySet<string>;
  private readonly edits: Edit[] = [];
  /** By the pieces that they stand for. */
  private readonly standIns = new Map<string, string>();
  private readonly owners = new Map<string, Private>();
  private readonly sites = new Map<string, Site[]>();
  private lastNumber: number;
  private experiments = 0;
  /** Secrets with a value that is nowhere in the run's texts. */
  readonly ofUnknownOrigin = new Set<string>();

  /** `inputs` are those of the observed run, without its unread files. `known` spares replays, and gets one more. */
  constructor(inputs: readonly RunInput[], observation: Observation, published: string, known: Observation[]) {
    this.original = inputs;
    this.observation = observation;
    this.texts = textsOf(inputs, new Map(seenAs(observation, 'edited').map(({ entered, path }) => [entered, path])));
    this.names = [...new Set(seenAs(observation, 'name').map(({ text }) => text))];
    this.published = looseTexts(published);
    this.publishedValues = new Set(writtenIn(this.published).flatMap(({ value }) => piecesOf(value)));
    const taken = this.texts.flatMap(({ text }) => [...text.matchAll(new RegExp(`${STAND_IN}(\\d{1,9})`, 'g'))]);
    this.lastNumber = taken.reduce((most, [, number]) => Math.max(most, Number(number)), 0);

    const written = [...writtenIn(this.texts, inputs), ...this.answersToPrompts()];
    for (const one of written.sort((one, other) => inputAt(one.within) - inputAt(other.within))) this.takeWritten(one);
    const arrivals = seenAs(observation, 'value');
    for (const arrival of arrivals) this.takeDistinctive(arrival);
    if (arrivals.length === 0) return;
    const rest = this.edits.length === 0 ? observation : observe({ ...observation.run, inputs: this.inputs }, known);
    known.push(rest);
    this.traceBack(rest);
  }

  get inputs(): RunInput[] {
    return rewritten(this.original, this.edits);
  }

  get replaced(): Private[] {
    return [...this.owners.values()];
  }

  /** The lines in which a replaced value still stands. */
  get others(): string[] {
    const left = [...this.standIns.keys()]
      .filter((piece) => piece.length > 2)
      .flatMap((piece) => this.openSitesOf(piece).filter(isWholeWord));
    return [...new Set(left.map((site) => this.lineAround(site)))].slice(0, MOST_OTHERS);
  }

  private answersToPrompts(): Written[] {
    return seenAs(this.observation, 'prompt').flatMap(({ entered }) =>
      this.texts.flatMap((of) => {
        const start = of.fields.find(({ input }) => input === entered)?.start;
        const lines = start === undefined ? [] : groupsIn({ of, start, end: of.text.length }, /^([^\n\p{Cc}]+)/dgu);
        return lines.map(
          (within) => ({ of: { is: 'login', name: 'Password:' }, value: textAt(within), within }) as const,
        );
      }),
    );
  }

  private takeWritten({ of, value, within }: Written): void {
    const places = [
      within,
      ...this.texts.filter(
        (text) => text.encodedAt && text !== within.of && overlaps({ of: text, start: 0, end: 1 }, within),
      ),
    ];
    for (const piece of piecesOf(value).filter((one) => this.isOwn(one))) {
      const found = sitesOf(piece, places);
      // In a file of settings, a short value may also be a part of a setting's name.
      const values = found.filter(
        (site) =>
          isWholeWord(site) && !/^[\w.-]*["']?\s*[:=](?!\S*@)/.test(site.of.text.slice(site.end, site.end + 40)),
      );
      const sites = piece !== value.trim() && values.length > 0 ? values : found;
      this.replace(piece, sites, of, value);
    }
  }

  private takeDistinctive({ secret, text, entered }: Arrival): void {
    for (const piece of piecesOf(text).filter((one) => this.isUnmistakable(one) && this.isOwn(one))) {
      const sites = this.sitesOf(piece).filter((site) => inputAt(site) < entered);
      this.replace(piece, sites, { is: 'secret', name: secret }, text);
    }
  }

  /** `rest` is the run with the stand-ins so far. Its Secrets' other values may come from a variable, a file or a chart. */
  private traceBack(rest: Observation): void {
    const arrivals = seenAs(rest, 'value');
    const words = new Set(this.texts.flatMap(({ text }) => wordsIn(text)));
    for (const piece of new Set(arrivals.flatMap(({ text }) => piecesOf(text)))) {
      const holding = arrivals.filter(({ text }) => piecesOf(text).includes(piece));
      if (!this.isOwn(piece) || this.trace(piece, holding, rest)) continue;
      // It may have been put together.
      const parts = [...words].filter(
        (word) => word !== piece && piece.includes(word) && !isStandIn(word) && this.isOwn(word),
      );
      const traced = parts
        .filter((word) => !piece.includes(`${word}=`))
        .sort((one, other) => other.length - one.length)
        .filter((word) => this.trace(word, holding, rest));
      if (traced.length > 0 || piece.includes(STAND_IN) || this.traceTransformed(holding, rest)) continue;
      for (const { secret } of holding) this.ofUnknownOrigin.add(secret);
    }
  }

  /** Marks one occurrence after the other, the latest first, and replaces those whose mark arrives. */
  private trace(piece: string, arrivals: readonly Arrival[], base: Observation): boolean {
    let open = arrivals;
    const sites = this.openSitesOf(piece).filter((site) => this.isUnmistakable(piece) || isWholeWord(site));
    for (const site of sites.sort((one, other) => inputAt(other) - inputAt(one) || other.start - one.start)) {
      const last = open.at(-1);
      if (last === undefined || this.experiments >= MOST_EXPERIMENTS) break;
      if (inputAt(site) >= last.entered) continue;
      this.experiments++;
      const marked = rewritten(this.original, [...this.edits, { ...site, by: replacing(site, piece, MARKER) }]);
      const until = { at: last.at, after: 0 };
      const result = observe({ ...base.run, inputs: marked.slice(0, last.entered), until }, [base]);
      if (seenAs(result, 'name').some(({ text }) => text.includes(MARKER))) continue;
      const hits = seenAs(result, 'value').filter(({ text }) => sitesOf(MARKER, looseTexts(text)).length > 0);
      for (const { secret, text } of hits) this.replace(piece, [site], { is: 'secret', name: secret }, text);
      const idOf = ({ secret, key, entered }: Arrival): string => `${secret} ${key} ${entered}`;
      open = open.filter((arrival) => !hits.map(idOf).includes(idOf(arrival)));
    }
    return open.length < arrivals.length;
  }

  /** A command such as `sha256sum` lets no mark through. What it was given feeds the Secret if a mark there changes the value. */
  private traceTransformed(arrivals: readonly Arrival[], base: Observation): boolean {
    const last = arrivals.at(-1);
    if (last === undefined) return false;
    const sites = this.texts
      .filter(({ fields, encodedAt }) => !encodedAt && this.original[fields[0]?.input ?? -1]?.input.act === 'type')
      .flatMap((of) => groupsIn({ of, start: 0, end: of.text.length }, GIVEN_TO_COMMAND))
      .filter((site) => inputAt(site) < last.entered && this.isOwn(textAt(site)) && !isStandIn(textAt(site)));
    for (const site of sites.toReversed().slice(0, MOST_TRANSFORMED)) {
      if (this.experiments++ >= MOST_EXPERIMENTS) break;
      const marked = rewritten(this.original, [...this.edits, { ...site, by: MARKER }]);
      const until = { at: last.at, after: 0 };
      const result = observe({ ...base.run, inputs: marked.slice(0, last.entered), until }, [base]);
      if (seenAs(result, 'name').some(({ text }) => text.includes(MARKER))) continue;
      const now = seenAs(result, 'value').findLast(({ secret, key }) => secret === last.secret && key === last.key);
      if (now === undefined || now.entered !== last.entered || now.text === last.text) continue;
      this.replace(textAt(site), [site], { is: 'secret', name: last.secret }, textAt(site));
      return true;
    }
    return false;
  }

  /** Replaces these sites, and those at which the piece cannot mean anything else. */
  private replace(piece: string, sites: readonly Site[], owner: Private, value: string): void {
    if (sites.length === 0) return;
    this.owners.set(`${owner.is} ${owner.name}`, owner);
    const isNew = !this.standIns.has(piece);
    const standIn = this.standIns.get(piece) ?? standInFor(piece, ++this.lastNumber, value.includes('-----BEGIN '));
    this.standIns.set(piece, standIn);
    const isSure = (site: Site): boolean => this.isUnmistakable(piece) || isEncodedAlone(site) || isCredential(site);
    for (const site of [...sites, ...(isNew ? this.sitesOf(piece).filter(isSure) : [])])
      this.edits.push({ ...site, by: replacing(site, piece, standIn) });
  }

  /** A lesson's values are not, nor those that the cluster has made up and the user has only copied. */
  private isOwn(piece: string): boolean {
    if (this.publishedValues.has(piece)) return false;
    if (!isDistinctive(piece)) return true;
    if (sitesOf(piece, this.published).length > 0) return false;
    const sites = this.sitesOf(piece);
    const first = sites.reduce((least, site) => Math.min(least, inputAt(site)), Number.POSITIVE_INFINITY);
    const earlier = this.observation.seen.flatMap((one) =>
      (one.is === 'shown' || one.is === 'value') && one.entered <= first ? [one.text] : [],
    );
    const forms = new Set([piece, ...sites.flatMap(({ of }) => (of.encodedAt ? [textAt(of.encodedAt)] : []))]);
    return sites.length === 0 || !earlier.some((text) => [...forms].some((form) => text.includes(form)));
  }

  private isName(piece: string): boolean {
    return this.names.some((name) => name.includes(piece));
  }

  private isUnmistakable(piece: string): boolean {
    return isDistinctive(piece) && !this.isName(piece);
  }

  private sitesOf(piece: string): Site[] {
    const sites = this.sites.get(piece) ?? sitesOf(piece, this.texts);
    this.sites.set(piece, sites);
    return sites;
  }

  private openSitesOf(piece: string): Site[] {
    return this.sitesOf(piece).filter((site) => !this.edits.some((edit) => overlaps(edit, site)));
  }

  /** With the stand-ins, and no longer than a dialog has room for. */
  private lineAround(site: Site): string {
    const { text } = site.of;
    const start = Math.max(text.lastIndexOf('\n', site.start) + 1, site.start - 60);
    const end = Math.min(`${text}\n`.indexOf('\n', site.end), site.end + 30);
    const edits = this.edits.filter((edit) => edit.of === site.of && overlaps(edit, { ...site, start, end }));
    let line = '';
    let at = start;
    for (const edit of edits.sort((one, other) => one.start - other.start)) {
      if (edit.end > at) line += text.slice(at, Math.max(at, edit.start)) + edit.by;
      at = Math.max(at, edit.end);
    }
    const cutAt = (edge = '\n'): string => (edge === '\n' ? '' : '…');
    return cutAt(text[start - 1]) + (line + text.slice(at, Math.max(at, end))).trim() + cutAt(text[end]);
  }
}

/** Whatever may be a value of its own in a command or a file: a word, a quoted text, or the rest of a line. */
function wordsIn(text: string): string[] {
  const words = text.match(/[^\s'"=:,;|&<>()`{}[\]\\]+/g) ?? [];
  const shellWords = text.match(new RegExp(WORD, 'g'))?.map((word) => unquoted(word).replace(/^[\w.-]+=/, '')) ?? [];
  const rests = text.match(/(?<=^[\s\w.-]{1,80}[:=] ?)\S.*/gm) ?? [];
  return [...words, ...shellWords, ...rests].filter(({ length }) => length >= 4);
}

/** Nobody encodes the name of an image. */
const isEncodedAlone = (site: Site): boolean =>
  site.of.encodedAt !== undefined && site.of.text.trim() === textAt(site) && textAt(site).length > 3;

function isCredential({ of: { text }, start, end }: Site): boolean {
  const before = text.slice(Math.max(0, start - 80), start);
  const after = text.slice(end, end + 80);
  if (before.endsWith('://')) return /^:[^\s/]*@/.test(after);
  // Its output is pasted into a manifest.
  if (/^['"]?\s*\|\s*base64\b/.test(after)) return true;
  return AS_CREDENTIAL.test(before) && /^(?![\w./-])/.test(after);
}
