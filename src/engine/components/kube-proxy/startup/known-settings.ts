/** Source: staging/src/k8s.io/kube-proxy/config/v1alpha1/types.go, cmd/kube-proxy/app/options.go */

export type FieldType = 'string' | 'int32' | 'float32' | 'bool' | 'duration' | 'list' | 'any';

export interface KnownField {
  readonly type: FieldType;
  /** The flag that sets it when there is no configuration file. */
  readonly flag?: string;
  /** What a missing value stands for. */
  readonly usual?: string | number | boolean;
}

/** The fields of KubeProxyConfiguration, by their paths. */
export const PROXY_FIELDS: Readonly<Record<string, KnownField>> = {
  bindAddress: { type: 'string', flag: 'bind-address', usual: '0.0.0.0' },
  bindAddressHardFail: { type: 'bool', flag: 'bind-address-hard-fail' },
  'clientConnection.acceptContentTypes': { type: 'string' },
  'clientConnection.burst': { type: 'int32', flag: 'kube-api-burst', usual: 10 },
  'clientConnection.contentType': {
    type: 'string',
    flag: 'kube-api-content-type',
    usual: 'application/vnd.kubernetes.protobuf',
  },
  'clientConnection.kubeconfig': { type: 'string', flag: 'kubeconfig' },
  'clientConnection.qps': { type: 'float32', flag: 'kube-api-qps', usual: 5 },
  clusterCIDR: { type: 'string', flag: 'cluster-cidr' },
  configSyncPeriod: { type: 'duration', flag: 'config-sync-period', usual: '15m' },
  'conntrack.maxPerCore': { type: 'int32', flag: 'conntrack-max-per-core', usual: 32_768 },
  'conntrack.min': { type: 'int32', flag: 'conntrack-min', usual: 131_072 },
  'conntrack.tcpBeLiberal': { type: 'bool', flag: 'conntrack-tcp-be-liberal' },
  'conntrack.tcpCloseWaitTimeout': { type: 'duration', flag: 'conntrack-tcp-timeout-close-wait', usual: '1h' },
  'conntrack.tcpEstablishedTimeout': { type: 'duration', flag: 'conntrack-tcp-timeout-established', usual: '24h' },
  'conntrack.udpStreamTimeout': { type: 'duration', flag: 'conntrack-udp-timeout-stream' },
  'conntrack.udpTimeout': { type: 'duration', flag: 'conntrack-udp-timeout' },
  'detectLocal.bridgeInterface': { type: 'string', flag: 'pod-bridge-interface' },
  'detectLocal.interfaceNamePrefix': { type: 'string', flag: 'pod-interface-name-prefix' },
  detectLocalMode: { type: 'string', flag: 'detect-local-mode', usual: 'ClusterCIDR' },
  enableProfiling: { type: 'bool', flag: 'profiling' },
  featureGates: { type: 'any', flag: 'feature-gates' },
  healthzBindAddress: { type: 'string', flag: 'healthz-bind-address', usual: '0.0.0.0:10256' },
  hostnameOverride: { type: 'string' },
  'iptables.localhostNodePorts': { type: 'bool', flag: 'iptables-localhost-nodeports', usual: true },
  'iptables.masqueradeAll': { type: 'bool', flag: 'masquerade-all' },
  'iptables.masqueradeBit': { type: 'int32', flag: 'iptables-masquerade-bit', usual: 14 },
  'iptables.minSyncPeriod': { type: 'duration', flag: 'iptables-min-sync-period', usual: '1s' },
  'iptables.syncPeriod': { type: 'duration', flag: 'iptables-sync-period', usual: '30s' },
  'ipvs.excludeCIDRs': { type: 'list', flag: 'ipvs-exclude-cidrs' },
  'ipvs.minSyncPeriod': { type: 'duration', flag: 'ipvs-min-sync-period' },
  'ipvs.scheduler': { type: 'string', flag: 'ipvs-scheduler' },
  'ipvs.strictARP': { type: 'bool', flag: 'ipvs-strict-arp' },
  'ipvs.syncPeriod': { type: 'duration', flag: 'ipvs-sync-period', usual: '30s' },
  'ipvs.tcpFinTimeout': { type: 'duration', flag: 'ipvs-tcpfin-timeout' },
  'ipvs.tcpTimeout': { type: 'duration', flag: 'ipvs-tcp-timeout' },
  'ipvs.udpTimeout': { type: 'duration', flag: 'ipvs-udp-timeout' },
  'logging.flushFrequency': { type: 'any', usual: '5s' },
  'logging.format': { type: 'string', usual: 'text' },
  'logging.options.json.infoBufferSize': { type: 'any' },
  'logging.options.json.splitStream': { type: 'bool' },
  'logging.options.text.infoBufferSize': { type: 'any' },
  'logging.options.text.splitStream': { type: 'bool' },
  'logging.verbosity': { type: 'int32' },
  'logging.vmodule': { type: 'any' },
  metricsBindAddress: { type: 'string', flag: 'metrics-bind-address', usual: '127.0.0.1:10249' },
  mode: { type: 'string', flag: 'proxy-mode', usual: 'iptables' },
  'nftables.masqueradeAll': { type: 'bool' },
  'nftables.masqueradeBit': { type: 'int32', usual: 14 },
  'nftables.minSyncPeriod': { type: 'duration', usual: '1s' },
  'nftables.syncPeriod': { type: 'duration', usual: '30s' },
  nodePortAddresses: { type: 'list', flag: 'nodeport-addresses' },
  oomScoreAdj: { type: 'int32', flag: 'oom-score-adj', usual: -999 },
  portRange: { type: 'string' },
  showHiddenMetricsForVersion: { type: 'string', flag: 'show-hidden-metrics-for-version' },
  windowsRunAsService: { type: 'bool' },
  'winkernel.enableDSR': { type: 'bool' },
  'winkernel.forwardHealthCheckVip': { type: 'bool' },
  'winkernel.networkName': { type: 'string' },
  'winkernel.rootHnsEndpointName': { type: 'string' },
  'winkernel.sourceVip': { type: 'string' },
};

const FLAG_ENDINGS: Partial<Record<FieldType, string>> = { bool: '?', int32: '#', duration: '~' };

/** All flags, in the notation of `Flags`. */
export const PROXY_FLAGS = [
  ...Object.values(PROXY_FIELDS).flatMap(({ flag, type }) => (flag ? flag + (FLAG_ENDINGS[type] ?? '') : [])),
  `config write-config-to cleanup? init-only? master hostname-override healthz-port# metrics-port# version? help? v# vmodule
  logging-format log-flush-frequency~ log-text-split-stream? log-text-info-buffer-size log-json-split-stream?
  log-json-info-buffer-size boot-id-file machine-id-file`,
].join(' ');
