/** CoreDNS's plugin `reload`: it looks at its Corefile every 30 s, and keeps the old one if the new one is wrong. */
import { part } from '../../kernel/parts.ts';
import { type Effect, type Env, timer } from '../../kernel/types.ts';
import { KUBEADM_COREFILE } from '../../os/network/corefile.ts';
import { filesOf } from './files.ts';
import { appendLog } from './logs.ts';
import { corefilePath } from './software/coredns.ts';
import type { Container, ContainerdState } from './state.ts';

function changedCorefile(state: ContainerdState, row: Container): string | undefined {
  // The DNS of a copied cluster only stands in for the real server, whose Corefile it does not read.
  if (row.program.isUnknown) return undefined;
  const { argv, corefile = KUBEADM_COREFILE } = row.program;
  const text = filesOf(state, row).readFile(corefilePath(argv));
  return text === corefile ? undefined : text;
}

/** A volume has been written: each CoreDNS whose Corefile that has changed will notice. */
export function reloadLater(state: ContainerdState, env: Env): Effect[] {
  return state.containers.by('component', 'coredns').flatMap((row) => {
    if (changedCorefile(state, row) === undefined) return [];
    const running = part('corefile').start(row.program.corefile ?? KUBEADM_COREFILE, '');
    const everyMs = 'reloadMs' in running && running.reloadMs;
    return everyMs ? timer(`reload/${row.id}`, everyMs - ((env.now - row.upSince) % everyMs), { periodic: false }) : [];
  });
}

export function reload(state: ContainerdState, row: Container, env: Env): Effect[] {
  const corefile = changedCorefile(state, row);
  if (corefile === undefined) return [];
  const started = part('corefile').start(corefile, corefilePath(row.program.argv));
  const log = (...lines: string[]): Effect[] => {
    appendLog(state, row.id, env.wallNow, lines);
    return [];
  };
  if ('error' in started)
    return started.isSyntax
      ? log(`[WARNING] plugin/reload: Corefile parse failed: ${started.error}`)
      : log(
          '[INFO] Reloading',
          `[ERROR] Restart failed: ${started.error}`,
          `[ERROR] plugin/reload: Corefile changed but reload failed: ${started.error}`,
        );
  state.containers.set(row.id, { ...row, program: { ...row.program, corefile, ports: started.ports } });
  return log('[INFO] Reloading', ...started.logs.filter((line) => !/:\d+$/.test(line)), '[INFO] Reloading complete');
}
