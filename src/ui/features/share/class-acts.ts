/** The acts that a class gets: those of a shared run, kept up to date while the teacher goes on. */
import { joined } from '../../../classroom/wire.ts';
import type { Run, RunActs, RunInput } from '../../../model/runs/run.ts';
import { hasOwnText, needsChoice } from '../../../model/runs/sharing.ts';
import { type BackgroundEngine, openBackgroundEngine } from '../../session/background-engine.ts';
import { guideOf } from '../../session/guide.ts';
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
  /** The teacher is asked once in a class. */
  private choice: SecretsChoice | undefined;

  constructor(session: Session) {
    this.session = session;
  }

  /** What is new for the class; undefined if the engine has stopped. It waits for the teacher's choice, if one is due. */
  async next(): Promise<RunActs | undefined> {
    const { branch = '', inputs = [] } = this.own ?? {};
    const more = await this.session.source.query({ ask: 'acts', branch, from: inputs.length });
    const own = more === null ? undefined : joined(this.own, more);
    if (own === undefined) return undefined;
    const { sent } = this;
    const isSameRun = sent !== undefined && own.branch === branch;
    const { inputs: all, choices } = isSameRun && own === this.own ? sent : await this.shared(own);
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

  private async shared(own: RunActs): Promise<Pick<RunActs, 'inputs' | 'choices'>> {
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
    if (needsChoice(about)) this.choice ??= (await askAboutSecrets(this.session, about, true)) ?? 'stand-ins';
    return this.choice === 'included' ? about.withSecrets : about.run;
  }
}
