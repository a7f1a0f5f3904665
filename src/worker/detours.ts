import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import { HIDDEN_TERMINAL } from '../model/laptop.ts';
import type { DetourOrder, DetourStart } from '../model/protocol/detour.ts';
import type { History } from '../runs/history/history.ts';
import type { ShownRun } from './frames/shown-run.ts';
import type { Player } from './playback/player.ts';

/** What detours need of the host. */
interface DetourHost {
  readonly shown: ShownRun;
  readonly player: Player;
  post(message: FromWorker): void;
  receive(message: ToWorker): void;
  /** The history has come to another cluster. */
  show(): void;
}

/** These belong to the act before them, and wait with it. */
const FOLLOWING: ReadonlySet<ToWorker['type']> = new Set(['visit', 'play', 'answerCommand', 'runUntilIdle']);

/**
 * Keeps a teacher's own acts out of the branch in which a lesson is played. Such an act waits until the page has stopped
 * the lesson and begun a detour, so that no call of the lesson lands in the detour either.
 */
export class Detours {
  guardsStop = false;
  private readonly host: DetourHost;
  private readonly waiting: ToWorker[] = [];
  /** A detour stands still until its first act, which gives the teacher time to aim. */
  private playsOnAct = false;

  constructor(host: DetourHost) {
    this.host = host;
  }

  /** Whether the message has to wait for a detour. It is then received when that has begun. */
  holds(message: ToWorker, isAct = isUnscripted(message)): boolean {
    if (this.playsOnAct && (isAct || message.type === 'play')) {
      this.playsOnAct = false;
      this.host.player.play();
    }
    const follows = this.waiting.length > 0 && FOLLOWING.has(message.type);
    if (!this.guardsStop || !(isAct || follows)) return false;
    this.waiting.push(message);
    if (isAct) this.host.post({ type: 'unscripted' });
    return true;
  }

  receive(order: DetourOrder): void {
    const { history } = this.host.shown;
    if (order.do === 'guard') this.guard(order.isOn);
    else if (history === undefined) return;
    else if (order.do === 'begin') this.begin(history);
    else if (order.do === 'open') this.open(history);
    else this.returnTo(history, order.to);
  }

  private guard(isOn: boolean): void {
    this.guardsStop = isOn;
    if (isOn) this.playsOnAct = false;
    else for (const message of this.waiting.splice(0)) this.host.receive(message);
  }

  private begin(history: History): void {
    const { shown, post } = this.host;
    const { branch, cluster } = history;
    /** @translate subjects */
    history.branchOff('what if');
    shown.tellHistory();
    post({ type: 'detourBegun', start: { ...cluster.position, inputs: history.script.inputs.length, branch } });
  }

  private open(history: History): void {
    const { shown, player } = this.host;
    player.setSpeed('story', undefined);
    if (history.cluster.settled) player.story.end(history);
    else player.begin(history);
    shown.publish();
    this.playsOnAct = true;
    this.guard(false);
  }

  /** @translate subjects */
  private returnTo(history: History, start: DetourStart): void {
    const { shown, player, show } = this.host;
    this.guard(true);
    player.pause();
    // An act that is still under way in the detour will never be answered.
    history.tree.close();
    if (start.branch !== undefined && history.tree.get(start.branch)) history.seek(start.at, start.branch);
    else history.cut(start.inputs, start, 'slides');
    shown.tellHistory();
    show();
  }
}

/** Only the bridge can tell whether the request of a real program is an act. */
function isUnscripted(message: ToWorker): boolean {
  if (message.type === 'query') return message.query.ask === 'call' && message.query.name === 'runImport';
  return message.type === 'input' && !('terminal' in message.input && message.input.terminal === HIDDEN_TERMINAL);
}
