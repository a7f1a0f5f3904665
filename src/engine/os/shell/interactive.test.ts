import { describe, expect, it } from 'vitest';
import { ROOT } from './file-system.ts';
import { interruptShell, isUnfinished, startInteractive } from './interactive.ts';
import { runShell } from './run.ts';
import type { ShellState } from './state.ts';
import { Box } from './test-box.ts';
import type { Answer, Io, Run, ShellWorld } from './world.ts';

const WORLD: ShellWorld = {
  now: 0,
  wallNow: 0,
  random: () => 0,
  hostname: 'laptop',
  ...new Box([], {}).files,
  user: ROOT,
  find: ([name]) => (name === 'ask' ? ask : undefined),
};

/** Prints what it is told, until that ends a line. */
function* ask(_argv: readonly string[], io: Io): Run {
  for (let text = ''; !text.endsWith('\n'); io.out(text)) text = String(yield { ask: io.env().join() });
  return 0;
}

/** Types lines one after another; what the shell waits for at the end, and what it said. */
function type(lines: readonly string[], from = startInteractive({}), answers: readonly Answer[] = []) {
  let state: ShellState = from;
  let said: string[] = [];
  let result = runShell(state, WORLD);
  for (const answer of [...lines.map((text) => ({ for: 'line', reply: text }) as const), ...answers]) {
    result = runShell(JSON.parse(JSON.stringify(result.state)) as ShellState, WORLD, answer);
    said = said.concat(result.lines);
  }
  state = result.state;
  return { state, wait: result.wait, said };
}

describe('a shell in which somebody types', () => {
  it('keeps what was set, and says how the last command ended', () => {
    const { said, wait } = type(['x=5', 'echo $x', 'false', 'echo $?', 'cd /tmp', 'pwd']);
    expect(said).toEqual(['5', '1', '/tmp']);
    expect(wait).toEqual({ for: 'line' });
  });

  it('ends with exit, and when nobody types any more', () => {
    expect(type(['exit 3']).wait).toEqual({ for: 'exit', code: 3 });
    expect(type([], undefined, [{ for: 'line' }]).wait).toEqual({ for: 'exit', code: 0 });
  });

  it('lends variables to one command', () => {
    const { wait, state } = type(['A=1 B=$A ask']);
    expect(wait).toEqual({
      for: 'call',
      call: { ask: 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin,A=1,B=1' },
    });
    expect(state.vars.A).toBeUndefined();
  });

  it('captures what a program says piece by piece', () => {
    const answers: Answer[] = [
      { for: 'call', reply: 'one ' },
      { for: 'call', reply: 'two\n' },
    ];
    expect(type(['echo "[$(ask)]"'], undefined, answers).said).toEqual(['[one two]']);
  });

  it('knows aliases', () => {
    expect(type(["alias hi='echo hello'", 'hi you']).said).toEqual(['hello you']);
  });

  it('waits for the next line after Ctrl-C', () => {
    const { state } = type(['for i in 1 2; do (cd /tmp; ask); done']);
    const { said } = type(['pwd', 'echo $?'], interruptShell(state));
    expect(said).toEqual(['/', '0']);
    expect(interruptShell(state).status).toBe(130);
  });
});

describe('whether a command is complete', () => {
  it.each([
    'cat <<EOF | kubectl apply -f -\nkind: Pod',
    "echo 'a",
    'echo "a\nb',
    'for i in 1 2; do',
    'kubectl get pods |',
    'echo a \\',
    'echo $(date',
    'if true; then',
  ])('asks for more after: %s', (text) => expect(isUnfinished(text)).toBe(true));

  it.each([
    'cat <<EOF | kubectl apply -f -\nkind: Pod\nEOF',
    "echo 'a'",
    'kubectl get pods # all',
    '',
    'echo a; done',
    'for i in 1 2; do echo $i; done',
  ])('asks for no more after: %s', (text) => expect(isUnfinished(text)).toBe(false));
});
