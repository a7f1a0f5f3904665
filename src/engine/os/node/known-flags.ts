/**
 * The flags that each program accepts, in the form that `Flags` reads. Source: `--help` of the v1.34.3 programs, with the
 * additions and removals of v1.35; etcd's server/etcdmain/help.go at v3.6.
 */
const SERVER = `emulated-version feature-gates bind-address cert-dir disable-http2-serving? http2-max-streams-per-connection#
  permit-address-sharing? permit-port-sharing? secure-port# tls-cert-file tls-cipher-suites tls-min-version
  tls-private-key-file tls-sni-cert-key contention-profiling? profiling? authentication-token-webhook-cache-ttl~
  client-ca-file requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix
  requestheader-group-headers requestheader-uid-headers requestheader-username-headers
  authorization-webhook-cache-authorized-ttl~ authorization-webhook-cache-unauthorized-ttl~ allow-metric-labels
  allow-metric-labels-manifest disabled-metrics show-hidden-metrics-for-version log-flush-frequency~
  log-json-info-buffer-size log-json-split-stream? log-text-info-buffer-size log-text-split-stream? logging-format v
  vmodule min-compatibility-version help? version?`;

const CLIENT = `${SERVER} kube-api-burst# kube-api-content-type kube-api-qps leader-elect? leader-elect-lease-duration~
  leader-elect-renew-deadline~ leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace
  leader-elect-retry-period~ authentication-kubeconfig authentication-skip-lookup?
  authentication-tolerate-lookup-failure? authorization-always-allow-paths authorization-kubeconfig kubeconfig master`;

export const API_SERVER_FLAGS = `${SERVER} advertise-address cors-allowed-origins emulation-forward-compatible? external-hostname goaway-chance
  livez-grace-period~ max-mutating-requests-inflight# max-requests-inflight# min-request-timeout# request-timeout~
  runtime-config-emulation-forward-compatible? shutdown-delay-duration~ shutdown-send-retry-after?
  shutdown-watch-termination-grace-period~ storage-initialization-timeout~ strict-transport-security-directives
  delete-collection-workers# enable-garbage-collector? encryption-provider-config
  encryption-provider-config-automatic-reload? etcd-cafile etcd-certfile etcd-compaction-interval~
  etcd-count-metric-poll-period~ etcd-db-metric-poll-interval~ etcd-healthcheck-timeout~ etcd-keyfile etcd-prefix
  etcd-readycheck-timeout~ etcd-servers etcd-servers-overrides lease-reuse-duration-seconds# storage-backend
  storage-media-type watch-cache? watch-cache-sizes audit-log-batch-buffer-size# audit-log-batch-max-size#
  audit-log-batch-max-wait~ audit-log-batch-throttle-burst# audit-log-batch-throttle-enable?
  audit-log-batch-throttle-qps audit-log-compress? audit-log-format audit-log-maxage# audit-log-maxbackup#
  audit-log-maxsize# audit-log-mode audit-log-path audit-log-truncate-enabled? audit-log-truncate-max-batch-size#
  audit-log-truncate-max-event-size# audit-log-version audit-policy-file audit-webhook-batch-buffer-size#
  audit-webhook-batch-max-size# audit-webhook-batch-max-wait~ audit-webhook-batch-throttle-burst#
  audit-webhook-batch-throttle-enable? audit-webhook-batch-throttle-qps audit-webhook-config-file
  audit-webhook-initial-backoff~ audit-webhook-mode audit-webhook-truncate-enabled?
  audit-webhook-truncate-max-batch-size# audit-webhook-truncate-max-event-size# audit-webhook-version
  debug-socket-path enable-priority-and-fairness? anonymous-auth? api-audiences authentication-config
  authentication-token-webhook-config-file authentication-token-webhook-version enable-bootstrap-token-auth?
  oidc-ca-file oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url oidc-required-claim
  oidc-signing-algs oidc-username-claim oidc-username-prefix service-account-extend-token-expiration?
  service-account-issuer service-account-jwks-uri service-account-key-file service-account-lookup?
  service-account-max-token-expiration~ token-auth-file authorization-config authorization-mode
  authorization-policy-file authorization-webhook-config-file authorization-webhook-version runtime-config
  egress-selector-config-file admission-control admission-control-config-file default-not-ready-toleration-seconds#
  default-unreachable-toleration-seconds# disable-admission-plugins enable-admission-plugins tracing-config-file
  aggregator-reject-forwarding-redirect? allow-privileged? coordinated-leadership-lease-duration~
  coordinated-leadership-renew-deadline~ coordinated-leadership-retry-period~ enable-aggregator-routing?
  enable-logs-handler? endpoint-reconciler-type event-ttl~ kubelet-certificate-authority kubelet-client-certificate
  kubelet-client-key kubelet-preferred-address-types kubelet-timeout~ kubernetes-service-node-port#
  max-connection-bytes-per-sec# peer-advertise-ip peer-advertise-port peer-ca-file proxy-client-cert-file
  proxy-client-key-file service-account-signing-endpoint service-account-signing-key-file service-cluster-ip-range
  service-node-port-range apiserver-count# default-watch-cache-size# kubelet-port# kubelet-read-only-port#
  audit-webhook-batch-initial-backoff~`;

export const CONTROLLER_MANAGER_FLAGS = `${CLIENT} enable-leader-migration? leader-migration-config allocate-node-cidrs? cidr-allocator-type cloud-config
  cloud-provider cluster-cidr cluster-name configure-cloud-routes? controller-start-interval~ controllers
  external-cloud-volume-plugin min-resync-period~ node-monitor-period~ route-reconciliation-period~
  use-service-account-credentials? concurrent-service-syncs# attach-detach-reconcile-sync-period~
  disable-attach-detach-reconcile-sync? disable-force-detach-on-timeout? cluster-signing-cert-file
  cluster-signing-duration~ cluster-signing-key-file cluster-signing-kube-apiserver-client-cert-file
  cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file
  cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file
  cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
  cluster-signing-legacy-unknown-key-file concurrent-deployment-syncs# concurrent-statefulset-syncs#
  concurrent-daemonset-syncs# concurrent-endpoint-syncs# endpoint-updates-batch-period~
  concurrent-service-endpoint-syncs# endpointslice-updates-batch-period~ max-endpoints-per-slice#
  mirroring-concurrent-service-endpoint-syncs# mirroring-endpointslice-updates-batch-period~
  mirroring-max-endpoints-per-subset# concurrent-ephemeralvolume-syncs# concurrent-gc-syncs# enable-garbage-collector?
  concurrent-horizontal-pod-autoscaler-syncs# horizontal-pod-autoscaler-cpu-initialization-period~
  horizontal-pod-autoscaler-downscale-stabilization~ horizontal-pod-autoscaler-initial-readiness-delay~
  horizontal-pod-autoscaler-sync-period~ horizontal-pod-autoscaler-tolerance concurrent-job-syncs#
  concurrent-cron-job-syncs# legacy-service-account-token-clean-up-period~ concurrent-namespace-syncs#
  namespace-sync-period~ node-cidr-mask-size# node-cidr-mask-size-ipv4# node-cidr-mask-size-ipv6#
  service-cluster-ip-range large-cluster-size-threshold# node-eviction-rate node-monitor-grace-period~
  node-startup-grace-period~ secondary-node-eviction-rate unhealthy-zone-threshold enable-dynamic-provisioning?
  enable-hostpath-provisioner? flex-volume-plugin-dir pv-recycler-increment-timeout-nfs#
  pv-recycler-minimum-timeout-hostpath# pv-recycler-minimum-timeout-nfs# pv-recycler-pod-template-filepath-hostpath
  pv-recycler-pod-template-filepath-nfs pv-recycler-timeout-increment-hostpath# pvclaimbinder-sync-period~
  terminated-pod-gc-threshold# concurrent-replicaset-syncs# concurrent-rc-syncs# concurrent-resource-quota-syncs#
  resource-quota-sync-period~ concurrent-serviceaccount-token-syncs# root-ca-file service-account-private-key-file
  concurrent-ttl-after-finished-syncs# concurrent-validating-admission-policy-status-syncs#
  concurrent-device-taint-eviction-syncs# allow-untagged-cloud? controller-shutdown-timeout~ node-sync-period~`;

export const SCHEDULER_FLAGS = `${CLIENT} config write-config-to pod-max-in-unschedulable-pods-duration~`;

export const KUBELET_FLAGS = `address allowed-unsafe-sysctls anonymous-auth? application-metrics-count-limit# authentication-token-webhook?
  authentication-token-webhook-cache-ttl~ authorization-mode authorization-webhook-cache-authorized-ttl~
  authorization-webhook-cache-unauthorized-ttl~ boot-id-file bootstrap-kubeconfig cert-dir cgroup-driver cgroup-root
  cgroups-per-qos? client-ca-file cloud-provider cluster-dns cluster-domain config config-dir container-hints
  container-log-max-files# container-log-max-size container-runtime-endpoint containerd containerd-namespace
  contention-profiling? cpu-cfs-quota? cpu-cfs-quota-period~ cpu-manager-policy cpu-manager-policy-options
  cpu-manager-reconcile-period~ enable-controller-attach-detach? enable-debugging-handlers? enable-load-reader?
  enable-server? enforce-node-allocatable event-burst# event-qps# event-storage-age-limit event-storage-event-limit
  eviction-hard eviction-max-pod-grace-period# eviction-minimum-reclaim eviction-pressure-transition-period~
  eviction-soft eviction-soft-grace-period exit-on-lock-contention? experimental-allocatable-ignore-eviction?
  experimental-mounter-path fail-cgroupv1? fail-swap-on? feature-gates file-check-frequency~
  global-housekeeping-interval~ hairpin-mode healthz-bind-address healthz-port# hostname-override
  housekeeping-interval~ http-check-frequency~ image-credential-provider-bin-dir image-credential-provider-config
  image-gc-high-threshold# image-gc-low-threshold# image-service-endpoint kernel-memcg-notification? kube-api-burst#
  kube-api-content-type kube-api-qps# kube-reserved kube-reserved-cgroup kubeconfig kubelet-cgroups
  local-storage-capacity-isolation? lock-file log-cadvisor-usage? log-flush-frequency~ log-json-info-buffer-size
  log-json-split-stream? log-text-info-buffer-size log-text-split-stream? logging-format machine-id-file
  make-iptables-util-chains? manifest-url manifest-url-header max-open-files# max-pods# maximum-dead-containers#
  maximum-dead-containers-per-container# memory-manager-policy minimum-container-ttl-duration~
  minimum-image-ttl-duration~ node-ip node-labels node-status-max-images# node-status-update-frequency~ oom-score-adj#
  pod-cidr pod-manifest-path pod-max-pids# pods-per-core# port# protect-kernel-defaults? provider-id qos-reserved
  read-only-port# register-node? register-with-taints registry-burst# registry-qps# reserved-cpus reserved-memory
  resolv-conf root-dir rotate-certificates? rotate-server-certificates? runonce? runtime-cgroups
  runtime-request-timeout~ seccomp-default? serialize-image-pulls? storage-driver-buffer-duration~ storage-driver-db
  storage-driver-host storage-driver-password storage-driver-secure? storage-driver-table storage-driver-user
  streaming-connection-idle-timeout~ sync-frequency~ system-cgroups system-reserved system-reserved-cgroup
  tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file topology-manager-policy
  topology-manager-policy-options topology-manager-scope v vmodule volume-plugin-dir volume-stats-agg-period~`;

export const ETCD_FLAGS = `name data-dir wal-dir snapshot-count heartbeat-interval election-timeout initial-election-tick-advance?
  listen-peer-urls listen-client-urls listen-client-http-urls max-snapshots max-wals memory-mlock? quota-backend-bytes
  backend-bbolt-freelist-type backend-batch-interval backend-batch-limit max-txn-ops max-request-bytes
  max-concurrent-streams grpc-keepalive-min-time grpc-keepalive-interval grpc-keepalive-timeout socket-reuse-port?
  socket-reuse-address? enable-grpc-gateway? raft-read-timeout raft-write-timeout feature-gates
  initial-advertise-peer-urls initial-cluster initial-cluster-state initial-cluster-token advertise-client-urls
  discovery discovery-token discovery-endpoints discovery-dial-timeout discovery-request-timeout
  discovery-keepalive-time discovery-keepalive-timeout discovery-insecure-transport?
  discovery-insecure-skip-tls-verify? discovery-cert discovery-key discovery-cacert discovery-user discovery-password
  discovery-fallback discovery-proxy discovery-srv discovery-srv-name strict-reconfig-check? pre-vote?
  auto-compaction-retention auto-compaction-mode v2-deprecation cert-file key-file client-cert-auth? client-cert-file
  client-key-file client-crl-file client-cert-allowed-hostname trusted-ca-file auto-tls? peer-cert-file peer-key-file
  peer-client-cert-auth? peer-client-cert-file peer-client-key-file peer-trusted-ca-file peer-cert-allowed-cn
  peer-cert-allowed-hostname peer-auto-tls? self-signed-cert-validity peer-crl-file cipher-suites cors host-whitelist
  tls-min-version tls-max-version auth-token bcrypt-cost auth-token-ttl enable-pprof? metrics listen-metrics-urls
  logger log-outputs log-level log-format enable-log-rotation? log-rotation-config-json warning-unary-request-duration
  experimental-enable-distributed-tracing? enable-distributed-tracing? experimental-distributed-tracing-address
  distributed-tracing-address experimental-distributed-tracing-service-name distributed-tracing-service-name
  experimental-distributed-tracing-instance-id distributed-tracing-instance-id
  experimental-distributed-tracing-sampling-rate distributed-tracing-sampling-rate experimental-initial-corrupt-check?
  experimental-corrupt-check-time corrupt-check-time experimental-compact-hash-check-enabled?
  experimental-compact-hash-check-time compact-hash-check-time experimental-enable-lease-checkpoint?
  experimental-compaction-batch-limit compaction-batch-limit experimental-peer-skip-client-san-verification?
  peer-skip-client-san-verification? experimental-watch-progress-notify-interval watch-progress-notify-interval
  experimental-warning-apply-duration warning-apply-duration experimental-txn-mode-write-with-shared-buffer?
  experimental-bootstrap-defrag-threshold-megabytes bootstrap-defrag-threshold-megabytes
  experimental-warning-unary-request-duration max-learners experimental-compaction-sleep-interval
  compaction-sleep-interval experimental-downgrade-check-time downgrade-check-time
  experimental-enable-lease-checkpoint-persist? experimental-memory-mlock? experimental-snapshot-catchup-entries
  snapshot-catchup-entries experimental-stop-grpc-service-on-defrag? force-new-cluster? unsafe-no-fsync? config-file`;
