/** The acts that a class gets: those of a shared run, kept up to date while the teacher goes on. */
import { joined } from '../../../classroom/wire.ts';
import type { Run, RunActs, RunInput } from '../../../model/runs/run.ts';
import { hasOwnText, needsChoice, type Shareable } from '../../../model/runs/sharing.ts';
import { type BackgroundEngine, openBackgroundEngine } from '../../session/background-engine.ts';
import { guideOf } from '../../session/guide.ts';
import { SECRETS } from '../../session/private-values.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { askAboutSecrets, type SecretsChoice } from '../../session/sharing.ts';

const isSame = (one: RunInput, other: RunInput | undefined): boolean =>
  one.at === other?.at && JSON.stringify(one.input) === JSON.stringify(other.input);

export class ClassActs {
  private readonly session: Session;
  private engine: BackgroundEngine | undefined;
  /** As the teacher has entered them. */
  private own: RunActs | undefined;
  private sent: RunActs | undefined;
  private revision = 0;
  /** The teacher is asked once in a class, and again for what stand-ins cannot hide. */
  private choice: SecretsChoice | undefined;
  /** The Secrets whose archives the teacher has agreed to share. */
  private agreedArchives: readonly string[] = [];
  /** The acts about which the teacher has closed the question. They wait until the teacher does something else. */
  private withheld: string | undefined;

  constructor(session: Session) {
    this.session = session;
  }

  /** What is new for the class; undefined if the engine has stopped, or the teacher withholds it. It waits for a choice that is due. */
  async next(): Promise<RunActs | undefined> {
    const { branch = '', inputs = [] } = this.own ?? {};
    const more = await this.session.source.query({ ask: 'acts', branch, from: inputs.length });
    const own = more === null ? undefined : joined(this.own, more);
    if (own === undefined) return undefined;
    const acts = `${own.branch} ${own.inputs.length}`;
    if (acts === this.withheld) return undefined;
    const { sent } = this;
    const isSameRun = sent !== undefined && own.branch === branch;
    const shared = isSameRun && own === this.own ? sent : await this.shared(own);
    this.withheld = shared ? undefined : acts;
    if (shared === undefined) {
      say(this.session, SECRETS.withheld);
      return undefined;
    }
    const { inputs: all, choices } = shared;
    // An earlier act changes when its file is read at last, or its value turns out to be a Secret's.
    const goesOn = isSameRun && (all === sent.inputs || sent.inputs.every((one, i) => isSame(one, all[i])));
    if (!goesOn) this.revision++;
    this.own = own;
    this.sent = { ...own, branch: `${own.branch}/${this.revision}`, inputs: all, ...(choices && { choices }) };
    if (!goesOn) return this.sent;
    const { choices: _, ...news } = this.sent;
    return { ...news, from: sent.inputs.length, inputs: all.slice(sent.inputs.length) };
  }

  close(): void {
    this.engine?.close();
  }

  private async shared(own: RunActs): Promise<Pick<RunActs, 'inputs' | 'choices'> | undefined> {
    const { options, choices, inputs } = own;
    const last = inputs.at(-1);
    if (last === undefined || !hasOwnText({ inputs })) return own;
    const until = { at: last.at, after: last.after };
    const run: Run = {
      format: 'orrery-run',
      version: 2,
      name: 'main',
      options,
      inputs,
      until,
      ...(choices && { choices }),
    };
    this.engine ??= openBackgroundEngine();
    const published = guideOf(this.session)?.written;
    const about = await this.engine.call('sharing', 'shareable', { run, published, isLive: true }).catch((error) => {
      this.close();
      this.engine = undefined;
      throw error;
    });
    if (this.isUndecided(about)) {
      const choice = await askAboutSecrets(this.session, about, true);
      if (choice === undefined) return undefined;
      this.choice = choice;
      this.agreedArchives = about.inArchives;
    }
    return this.choice === 'included' ? about.withSecrets : about.run;
  }

  private isUndecided(about: Shareable): boolean {
    if (this.choice === undefined) return needsChoice(about);
    return this.choice === 'stand-ins' && about.inArchives.some((name) => !this.agreedArchives.includes(name));
  }
}
