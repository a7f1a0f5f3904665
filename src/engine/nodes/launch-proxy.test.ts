import { describe, expect, it } from 'vitest';
import { isReconfiguredProxy } from '../components/runtime/proxy-start.ts';
import type { Container, ContainerdState } from '../components/runtime/state.ts';
import type { Env } from '../kernel/types.ts';
import { typist } from '../testing/typist.ts';
import { launch } from './launch.ts';

const { cluster: base, run: runInBase } = typist();
runInBase('kubectl run web --image nginx:1.27');
runInBase('kubectl expose pod web --port 80 --type NodePort --cluster-ip 10.96.7.7');
base.advance(20_000);

/** Every field of KubeProxyConfiguration in v1.35, with a value that is not its default. */
const FIELDS = `featureGates={"NFTablesProxyMode":true} clientConnection.kubeconfig="/none" clientConnection.acceptContentTypes="a"
  clientConnection.contentType="a" clientConnection.qps=1.5 clientConnection.burst=1 logging.format="json"
  logging.flushFrequency="1s" logging.verbosity=4 logging.vmodule=[{"filePattern":"a"}] logging.options.text.splitStream=true
  logging.options.text.infoBufferSize="1k" logging.options.json.splitStream=true logging.options.json.infoBufferSize="1k"
  hostnameOverride="a" bindAddress="172.18.9.9" healthzBindAddress="127.0.0.1" metricsBindAddress="0.0.0.0:1"
  enableProfiling=true showHiddenMetricsForVersion="1.34" mode="nftables" iptables.masqueradeBit=1 iptables.masqueradeAll=true
  iptables.localhostNodePorts=false iptables.syncPeriod="9s" iptables.minSyncPeriod="9s" ipvs.syncPeriod="9s"
  ipvs.minSyncPeriod="9s" ipvs.scheduler="lc" ipvs.excludeCIDRs=["10.0.0.0/8"] ipvs.strictARP=true ipvs.tcpTimeout="9s"
  ipvs.tcpFinTimeout="9s" ipvs.udpTimeout="9s" nftables.masqueradeBit=1 nftables.masqueradeAll=true nftables.syncPeriod="9s"
  nftables.minSyncPeriod="9s" winkernel.networkName="a" winkernel.sourceVip="a" winkernel.enableDSR=true
  winkernel.rootHnsEndpointName="a" winkernel.forwardHealthCheckVip=true detectLocalMode="NodeCIDR"
  detectLocal.bridgeInterface="a" detectLocal.interfaceNamePrefix="a" clusterCIDR="10.0.0.0/8" nodePortAddresses=["primary"]
  oomScoreAdj=0 conntrack.maxPerCore=0 conntrack.min=1 conntrack.tcpEstablishedTimeout="0s" conntrack.tcpCloseWaitTimeout="9s"
  conntrack.tcpBeLiberal=true conntrack.udpTimeout="9s" conntrack.udpStreamTimeout="9s" configSyncPeriod="9s" portRange="1-2"
  windowsRunAsService=true`;

/** Every flag of kube-proxy v1.35 on Linux. */
const FLAGS = `config=/none write-config-to=/a cleanup feature-gates=A=true kubeconfig=/none master=https://other
  kube-api-content-type=a kube-api-burst=1 kube-api-qps=1 hostname-override=a bind-address=172.18.9.9
  healthz-bind-address=0.0.0.0:1 metrics-bind-address=0.0.0.0:1 profiling show-hidden-metrics-for-version=1.34 init-only
  proxy-mode=nftables iptables-masquerade-bit=1 masquerade-all iptables-localhost-nodeports=false iptables-sync-period=9s
  iptables-min-sync-period=9s ipvs-sync-period=9s ipvs-min-sync-period=9s ipvs-scheduler=lc ipvs-exclude-cidrs=10.0.0.0/8
  ipvs-strict-arp ipvs-tcp-timeout=9s ipvs-tcpfin-timeout=9s ipvs-udp-timeout=9s detect-local-mode=NodeCIDR
  pod-bridge-interface=a pod-interface-name-prefix=a cluster-cidr=10.0.0.0/8 nodeport-addresses=primary oom-score-adj=0
  conntrack-max-per-core=1 conntrack-min=1 conntrack-tcp-timeout-established=9s conntrack-tcp-timeout-close-wait=9s
  conntrack-tcp-be-liberal conntrack-udp-timeout=9s conntrack-udp-timeout-stream=9s config-sync-period=9s healthz-port=0
  metrics-port=0 logging-format=json log-flush-frequency=1s v=4 vmodule=a=1 log-text-split-stream log-text-info-buffer-size=1k
  log-json-split-stream log-json-info-buffer-size=1k boot-id-file=/a machine-id-file=/a version help`;

describe('the start of kube-proxy', () => {
  const runtime = base.fork().kernel.state('containerd@kind-worker') as ContainerdState;
  const [container] = runtime.containers.by('component', 'kube-proxy') as [Container];
  const volume =
    container.config.mounts.find(({ containerPath }) => containerPath === '/var/lib/kube-proxy')?.hostPath ?? '';
  const installed = runtime.volumes.get(volume);
  const env = { host: 'kind-worker', now: base.now, wallNow: base.now } as Env;
  const HEAD = { apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration' };

  function start(fields: object, args = container.program.argv.slice(1)) {
    runtime.volumes.set(volume, { ...installed, 'config.conf': JSON.stringify({ ...HEAD, ...fields }) });
    const launched = launch(
      runtime,
      { ...container, program: { ...container.program, argv: ['kube-proxy', ...args] } },
      env,
    );
    const { kind, ports, local, logs = [], lastWords = [] } = launched?.program ?? {};
    return { effect: JSON.stringify([kind, ports, local, launched?.config]), log: [...logs, ...lastWords].join('\n') };
  }

  const announcements = (log: string): string[] => log.match(/^orrery: .*/gm) ?? [];

  it('needs no part of the engine in a cluster that nobody has reconfigured', () => {
    expect(isReconfiguredProxy(base.kernel.state('containerd@kind-worker') as ContainerdState, container)).toBe(false);
  });

  it('follows, refuses or announces every field', () => {
    const usual = start({});
    expect(announcements(usual.log)).toEqual([]);
    const silent = FIELDS.split(/\s+/).filter((entry) => {
      const [path = '', value = ''] = entry.split('=');
      const { effect, log } = start(
        path.split('.').reduceRight((inner, name) => ({ [name]: inner }), JSON.parse(value)),
      );
      expect(log).not.toMatch(/unknown field|failed to decode/);
      return effect === usual.effect && !announcements(log).some((line) => line.includes(path));
    });
    expect(silent).toEqual([]);
  });

  it('follows, refuses or announces every flag, with and without a file', () => {
    for (const before of [[], ['--config=/var/lib/kube-proxy/config.conf']]) {
      const usual = start({}, before);
      const silent = FLAGS.split(/\s+/).filter((flag) => {
        const { effect, log } = start({}, [...before, `--${flag}`]);
        expect(log).not.toContain('unknown flag');
        return effect === usual.effect && announcements(log).length === 0;
      });
      expect(silent).toEqual([]);
    }
  });

  it.each([
    [
      { mode: 'userspace' },
      'Mode.ProxyMode: Invalid value: \\"userspace\\": must be iptables, ipvs, nftables or blank',
    ],
    [{ clusterCIDR: '10.244.0.0' }, 'must be a valid CIDR block'],
    [{ iptables: { minSyncPeriod: '45s' } }, 'must be greater than or equal to KubeProxyConfiguration.MinSyncPeriod'],
    [{ iptables: { masqueradeAll: 'yes' } }, 'failed to decode: json: cannot unmarshal string'],
    [{ kind: '' }, "Object 'Kind' is missing"],
    [{ clientConnection: { kubeconfig: '/none' } }, 'stat /none: no such file or directory'],
    [{ metricsBindAddress: '0.0.0.0:10250', bindAddressHardFail: true }, 'address already in use'],
  ])('fails with %j', (fields, error) => {
    const { effect, log } = start(fields);
    expect(effect).toContain('exit');
    expect(log).toContain(error);
  });

  it('goes on after a field that does not exist', () => {
    expect(start({ mod: 'nftables' })).toEqual({
      effect: start({}).effect,
      log: expect.stringContaining('unknown field \\"mod\\"'),
    });
  });
});

describe('a kube-proxy whose ConfigMap is edited', () => {
  function edited(script: string, restarts = true) {
    const cluster = base.fork();
    const run = (line: string): string => cluster.run(line).text.split('\n').slice(1).join('\n');
    run(`kubectl -n kube-system get cm kube-proxy -o yaml | sed '${script}' | kubectl replace -f -`);
    if (restarts) run('kubectl -n kube-system delete pod -l k8s-app=kube-proxy');
    cluster.advance(restarts ? 15_000 : 120_000);
    const status = (node: string, url: string): string | undefined =>
      /\d{3}/.exec(run(`docker exec ${node} curl -s -m 2 -o /dev/null -w '%{http_code}' ${url}`))?.[0];
    return { cluster, run, status };
  }

  it('keeps its settings until it is restarted', () => {
    const { run, status } = edited('s/mode: iptables/mode: nftables/', false);
    expect(run('docker exec kind-worker curl -s localhost:10249/proxyMode')).toContain('iptables');
    expect(status('kind-control-plane', 'kind-worker:10249/healthz')).toBe('000');
  });

  it('replaces the rules of one mode by those of the other', () => {
    const { cluster, run, status } = edited('s/mode: iptables/mode: nftables/');
    expect(cluster.iptablesSave('kind-worker')).not.toContain('KUBE-SERVICES');
    expect(run('docker exec kind-worker nft list map ip kube-proxy service-ips')).toContain('10.96.7.7');
    expect(status('kind-worker', '10.96.7.7')).toBe('200');
    expect(run('kubectl -n kube-system logs ds/kube-proxy')).toMatch(/^(?![\s\S]*orrery)[\s\S]*Using nftables Proxier/);
  });

  it('moves its servers, and writes the rules that its fields ask for', () => {
    const { cluster, status } = edited(
      's/metricsBindAddress: ""/metricsBindAddress: 0.0.0.0/; s/healthzBindAddress: ""/healthzBindAddress: 127.0.0.1:999/; s/detectLocalMode: ""/detectLocalMode: NodeCIDR/; s/nodePortAddresses: null/nodePortAddresses: [primary]/',
    );
    const urls = [
      'kind-worker:10249/healthz',
      'kind-worker:10256/healthz',
      'kind-worker:999/healthz',
      'localhost:999/healthz',
    ];
    expect(urls.map((url) => status('kind-control-plane', url))).toEqual(['200', '000', '000', '200']);
    expect(cluster.iptablesSave('kind-worker')).toMatch(
      /-d 172.18.0.3\/32 .*KUBE-NODEPORTS[\s\S]*! -s 10.244.1.0\/24 -d 10.96.7.7/,
    );
  });

  it('writes no rules for new Services with a wrong server, and says why', () => {
    const { cluster, run } = edited('s/:6443/:6444/');
    run('kubectl expose pod web --port 80 --name late');
    cluster.advance(5_000);
    expect(cluster.iptablesSave('kind-worker')).toMatch(/^(?![\s\S]*default\/late)[\s\S]*default\/web/);
    expect(run('kubectl -n kube-system logs ds/kube-proxy')).toContain(':6444: connect: connection refused');
  });

  it('exits when its file on the node is written to', () => {
    const cluster = base.fork();
    const text = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\\nkind: KubeProxyConfiguration\\n';
    cluster.run(`docker exec kind-worker sh -c 'mkdir /opt/proxy; printf "${text}" > /opt/proxy/config.conf'`);
    const volumes = [{ name: 'kube-proxy', configMap: null, hostPath: { path: '/opt/proxy' } }];
    const spec = { volumes, nodeSelector: { 'kubernetes.io/hostname': 'kind-worker' } };
    cluster.run(`kubectl -n kube-system patch ds kube-proxy -p '${JSON.stringify({ spec: { template: { spec } } })}'`);
    cluster.advance(15_000);
    cluster.run(`docker exec kind-worker sh -c 'echo mode: nftables >> /opt/proxy/config.conf'`);
    cluster.advance(20_000);
    expect(cluster.run('kubectl -n kube-system logs ds/kube-proxy -p').text).toContain(
      'configuration file was updated',
    );
    expect(cluster.run('docker exec kind-worker nft list tables').text).toContain('table ip kube-proxy');
  });
});
