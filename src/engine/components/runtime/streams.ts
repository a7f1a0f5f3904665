import type { StreamInput } from '../../api/client/kubelet-api.ts';
import { isUnfinished } from '../../os/shell/interactive.ts';
import type { ShellState } from '../../os/shell/state.ts';
import type { Answer } from '../../os/shell/world.ts';
import { filesOf, userOf } from './files.ts';
import { imageNamed, softwareName } from './images.ts';
import type { Container, ContainerdState, Line, Session } from './state.ts';

/** Ctrl-C, as a terminal sends it. */
export const INTERRUPT = '\x03';

/** `/ # ` in busybox and alpine, `# ` where sh is dash, `root@web-0:/# ` in bash. Other users than root get a `$`. */
export function promptOf(
  state: ContainerdState,
  container: Container,
  { vars, cwd, frames, pending }: ShellState,
): string {
  if (pending?.wait.for === 'line' && pending.wait.prompt) return pending.wait.prompt;
  const name = (frames[0]?.name ?? 'sh').replace(/.*\//, '');
  const image = softwareName(container.config);
  const { uid } = userOf(container);
  const sign = uid === 0 ? '# ' : '$ ';
  if (name === 'bash') return `${userName(state, container, uid)}@${vars.HOSTNAME ?? ''}:${cwd}${sign}`;
  return /busybox|alpine/.test(`${image} ${imageNamed(image).name}`) ? `${cwd} ${sign}` : sign;
}

/** As bash shows it. */
function userName(state: ContainerdState, container: Container, uid: number): string {
  if (uid === 0) return 'root';
  const accounts = (filesOf(state, container).readFile('/etc/passwd') ?? '').split('\n').map((line) => line.split(':'));
  return accounts.find(([, , id]) => id === String(uid))?.[0] ?? 'I have no name!';
}

export const MORE = '> ';

/** What a shell does with what was typed: it takes a complete command, or waits for more of it. */
export function readTyped(session: Session): { session: Session; shown: string; answer?: Answer } {
  let { unfinished } = session;
  let shown = '';
  for (const [i, { text }] of session.typed.entries()) {
    const typed: readonly Line[] = session.typed.slice(i + 1);
    const isEnd = text === undefined && unfinished === '';
    const whole = unfinished + (text ?? '');
    if (isEnd || text === undefined || !isUnfinished(whole)) {
      const answer: Answer = isEnd ? { for: 'line' } : { for: 'line', reply: whole };
      return { session: { ...session, typed, unfinished: '' }, shown, answer };
    }
    unfinished = `${whole}\n`;
    if (session.tty) shown += MORE;
  }
  return { session: { ...session, typed: [], unfinished }, shown };
}

/** A shell that knows how large its window is. */
export const withSize = (shell: ShellState, size: StreamInput['size']): ShellState =>
  size ? { ...shell, vars: { ...shell.vars, COLUMNS: String(size.columns), LINES: String(size.rows) } } : shell;
