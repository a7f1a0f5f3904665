import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import type { SimulatedCluster } from '../../index.ts';

/** Where users outside are: the other end of the wires of all nodes. */
const OUTSIDE = 'outside';
const OUTSIDE_ADDRESS = '172.18.0.1';

/** What is missing here for real namespaces with real rules; undefined: nothing. */
export function whyNot(mode: string): string | undefined {
  if (process.platform !== 'linux') return 'needs Linux';
  if (process.getuid?.() !== 0) return 'needs root';
  for (const [program, of] of [
    ['ip', 'iproute2'],
    ['sysctl', 'procps'],
    ['iptables-restore', 'iptables'],
    ...(mode === 'nftables' ? [['nft', 'nftables'] as const] : []),
  ] as const)
    if (spawnSync(program, ['--version']).error !== undefined) return `needs ${of}`;
  const name = `orrery-${process.pid}-probe`;
  const { status } = spawnSync('ip', ['netns', 'add', name]);
  if (status !== 0) return 'needs network namespaces';
  const tried = spawnSync('ip', ['netns', 'exec', name, 'sh', '-ec', mode === 'nftables' ? TRIAL + NFT_TRIAL : TRIAL]);
  spawnSync('ip', ['netns', 'del', name]);
  return tried.status === 0 ? undefined : `needs a kernel with bridges, veth and the modules of ${mode}`;
}

/** What a kernel may lack, tried in an empty namespace. */
const TRIAL = `
ip link add switch type bridge
ip link add one type veth peer name two
sysctl -qw net.ipv4.ip_forward=1
iptables -t nat -A POSTROUTING -m statistic --mode random --probability 0.5 -m recent --set -j MASQUERADE`;
const NFT_TRIAL = `
nft 'add table ip t; add chain ip t c; add rule ip t c fib daddr type local numgen random mod 2 vmap { 0 : drop }'`;

/**
 * The machines and pods of a cluster as network namespaces of this computer, wired as kindnet does it, with the rules that
 * the model's nodes have. Nothing in them is connected to anything else.
 */
export class Namespaces {
  private readonly prefix = `orrery-${process.pid}-`;
  private readonly made: string[] = [];
  private readonly servers: ChildProcess[] = [];
  private wires = 0;

  constructor(cluster: SimulatedCluster) {
    this.add(OUTSIDE);
    this.run(
      OUTSIDE,
      'ip link add switch type bridge',
      'ip link set switch up',
      `ip addr add ${OUTSIDE_ADDRESS}/16 dev switch`,
    );
    const nodes = cluster.list('Node') as Node[];
    for (const node of nodes) this.addNode(node, nodes);
    for (const pod of cluster.list('Pod', 'default') as Pod[]) this.addPod(pod);
    for (const { metadata } of nodes) this.restore(metadata.name, cluster);
  }

  private add(name: string): void {
    execute('ip', ['netns', 'add', this.prefix + name]);
    this.made.push(name);
    this.run(name, 'ip link set lo up');
  }

  private addNode({ metadata: { name }, spec, status }: Node, nodes: readonly Node[]): void {
    this.add(name);
    const port = this.wire(OUTSIDE, name, 'eth0');
    this.run(OUTSIDE, `ip link set ${port} master switch up`);
    this.run(
      name,
      `ip addr add ${addressOf(status)}/16 dev eth0`,
      'ip link set eth0 up',
      `ip route add default via ${OUTSIDE_ADDRESS}`,
    );
    for (const setting of ['ip_forward', 'conf.all.route_localnet']) this.run(name, `sysctl -qw net.ipv4.${setting}=1`);
    // Redirects would use up what may be sent of refusals.
    this.run(name, 'sysctl -qw net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0');
    for (const other of nodes)
      if (other.spec?.podCIDR !== spec?.podCIDR)
        this.run(name, `ip route add ${other.spec?.podCIDR} via ${addressOf(other.status)}`);
  }

  private addPod({ metadata: { name }, spec, status }: Pod): void {
    const { podIP = '' } = status ?? {};
    const gateway = podIP.replace(/\d+$/, '1');
    const node = spec?.nodeName as string;
    this.add(name);
    const port = this.wire(node, name, 'eth0');
    this.run(
      node,
      `ip addr add ${gateway}/32 dev ${port}`,
      `ip link set ${port} up`,
      `ip route add ${podIP}/32 dev ${port}`,
    );
    this.run(
      name,
      `ip addr add ${podIP}/32 dev eth0`,
      'ip link set eth0 up',
      `ip route add ${gateway} dev eth0`,
      `ip route add default via ${gateway}`,
    );
  }

  /** A wire between two namespaces; gives the name of its end in the first. */
  private wire(from: string, to: string, end: string): string {
    const port = `wire${++this.wires}`;
    this.run(from, `ip link add ${port} type veth peer name ${end} netns ${this.prefix}${to}`);
    return port;
  }

  private run(name: string, ...commands: readonly string[]): void {
    execute('ip', ['netns', 'exec', this.prefix + name, 'sh', '-ec', commands.join('\n')]);
  }

  private restore(node: string, cluster: SimulatedCluster): void {
    execute('ip', ['netns', 'exec', this.prefix + node, 'iptables-restore'], cluster.iptablesSave(node));
    const rules = cluster.rules(node);
    // nft reads a pipe, but not the socket that Node gives it.
    if (rules?.mode === 'nftables')
      execute('ip', ['netns', 'exec', this.prefix + node, 'sh', '-c', 'cat | nft -f -'], rules.text);
  }

  /** The rules as the kernel of this computer gives them back, without the lines with date and version. */
  rulesOf(node: string): string[] {
    return linesOf(execute('ip', ['netns', 'exec', this.prefix + node, 'iptables-save']));
  }

  /** On port 80 of a pod somebody answers with the pod's name and the address that it sees. */
  async listen(pod: string): Promise<void> {
    const script = `require('net').createServer((socket) => socket.end('${pod} saw ' + socket.remoteAddress)).listen(80, '0.0.0.0', () => console.log('ready'))`;
    const server = spawn('ip', ['netns', 'exec', this.prefix + pod, process.execPath, '-e', script]);
    this.servers.push(server);
    await new Promise((resolve) => server.stdout.once('data', resolve));
  }

  /** Connects so many times, one after the other: what was heard, how often. */
  ask(from: string, address: string, port: number, times: number, patienceMs: number): Record<string, number> {
    const out = execute('ip', [
      'netns',
      'exec',
      this.prefix + from,
      process.execPath,
      '-e',
      ASK,
      address,
      String(port),
      String(times),
      String(patienceMs),
    ]);
    return JSON.parse(out) as Record<string, number>;
  }

  close(): void {
    for (const server of this.servers) server.kill();
    for (const name of this.made) spawnSync('ip', ['netns', 'del', this.prefix + name]);
  }
}

/** Run in a namespace, with address, port, number of connections and patience. */
const ASK = `
const [address, port, times, patienceMs] = process.argv.slice(1);
const heard = {};
const ask = (left) => {
  if (left === 0) return console.log(JSON.stringify(heard));
  const done = (what) => { heard[what] = (heard[what] ?? 0) + 1; socket.destroy(); ask(left - 1); };
  let text = '';
  const socket = require('net').connect({ host: address, port: Number(port) });
  socket.setTimeout(Number(patienceMs), () => done('silence'));
  socket.on('data', (data) => { text += data; });
  socket.on('end', () => done(text));
  socket.on('error', ({ code }) => done(code === 'ECONNREFUSED' ? 'refused' : code));
};
ask(Number(times));`;

export const linesOf = (rules: string): string[] =>
  rules
    .replace(/\[\d+:\d+\]/g, '')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'));

export const addressOf = (status: Node['status']): string =>
  status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';

function execute(program: string, args: readonly string[], input = ''): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, { input, encoding: 'utf8' });
  if (error || status !== 0) throw new Error(`${program} ${args.join(' ')}: ${error?.message ?? stderr}`);
  return stdout;
}
