import { durationMs } from '../../../api/go-duration.ts';
import { part } from '../../../kernel/parts.ts';
import { KUBEADM_COREFILE } from '../../../os/network/corefile.ts';
import { type Behaviour, exits, type Launch, main, option } from './behaviour.ts';

const RESOLV_CONF = '/etc/resolv.conf';
const LOOPBACK_SERVER = /^nameserver (127\.\S+)/m;

export const corefilePath = (argv: readonly string[]): string => option(argv, 'conf') ?? 'Corefile';

/** CoreDNS listens where its Corefile says, or exits with the line that is wrong. */
export function coredns(launch: Launch): Behaviour {
  const program = main(launch);
  const path = corefilePath(launch.argv);
  const corefile = launch.read(path) ?? (path === 'Corefile' ? KUBEADM_COREFILE : undefined);
  if (corefile === undefined)
    return exits(launch, 1, [`loading Caddyfile via flag: open ${path}: no such file or directory`]);
  // The stub of systemd-resolved is on the node's loopback address, which in a pod is CoreDNS itself.
  const itself = LOOPBACK_SERVER.exec(launch.read(RESOLV_CONF) ?? '')?.[1];
  if (corefile === KUBEADM_COREFILE && itself === undefined) return program;
  const started = part('corefile').start(corefile.replaceAll(RESOLV_CONF, itself ?? RESOLV_CONF), path);
  if ('error' in started) return exits(launch, 1, [started.error]);
  const logs = program.logs.flatMap((line) => (line === '.:53' ? started.logs : line));
  return { ...program, corefile, ports: started.ports, logs };
}

/** How long CoreDNS keeps answering after SIGTERM, so that kube-proxy can stop sending it queries first. */
export function lameDuckMs({ component, corefile = KUBEADM_COREFILE }: Behaviour): number {
  if (component !== 'coredns') return 0;
  return durationMs(/^\s*lameduck\s+(\S+)/m.exec(corefile)?.[1] ?? '') ?? 0;
}
