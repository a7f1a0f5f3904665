/**
 * The roles of a new cluster, in the short form that `rulesFrom` reads.
 * Source: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/{policy,controller_policy}.go, for what is modelled here
 */
const EVENTS = 'cpu |events.k8s.io/events';
const VIEW = [
  'glw /configmaps,endpoints,persistentvolumeclaims,persistentvolumeclaims/status,pods,replicationcontrollers,replicationcontrollers/scale,serviceaccounts,services,services/status',
  'glw /bindings,limitranges,namespaces/status,pods/log,pods/status,replicationcontrollers/status,resourcequotas,resourcequotas/status',
  'glw /namespaces;glw |events.k8s.io/events;glw discovery.k8s.io/endpointslices',
  'glw apps/controllerrevisions,daemonsets,daemonsets/status,deployments,deployments/scale,deployments/status,replicasets,replicasets/scale,replicasets/status,statefulsets,statefulsets/scale,statefulsets/status',
  'glw autoscaling/horizontalpodautoscalers,horizontalpodautoscalers/status;glw batch/cronjobs,cronjobs/status,jobs,jobs/status',
  'glw extensions/daemonsets,daemonsets/status,deployments,deployments/scale,deployments/status,ingresses,ingresses/status,networkpolicies,replicasets,replicasets/scale,replicasets/status,replicationcontrollers/scale',
  'glw policy/poddisruptionbudgets,poddisruptionbudgets/status;glw networking.k8s.io/ingresses,ingresses/status,networkpolicies',
  'glw resource.k8s.io/resourceclaims,resourceclaims/status,resourceclaimtemplates',
].join(';');
const EDIT = [
  'glw /pods/attach,pods/exec,pods/portforward,pods/proxy,secrets,services/proxy;i /serviceaccounts',
  'cdDpu /pods,pods/attach,pods/exec,pods/portforward,pods/proxy;c /pods/eviction',
  'cdDpu /configmaps,persistentvolumeclaims,replicationcontrollers,replicationcontrollers/scale,secrets,serviceaccounts,services,services/proxy',
  'c /serviceaccounts/token;cdDpu |events.k8s.io/events',
  'cdDpu apps/daemonsets,deployments,deployments/rollback,deployments/scale,replicasets,replicasets/scale,statefulsets,statefulsets/scale',
  'cdDpu autoscaling/horizontalpodautoscalers;cdDpu batch/cronjobs,jobs',
  'cdDpu extensions/daemonsets,deployments,deployments/rollback,deployments/scale,ingresses,networkpolicies,replicasets,replicasets/scale,replicationcontrollers/scale',
  'cdDpu policy/poddisruptionbudgets;cdDpu networking.k8s.io/ingresses,networkpolicies;cdDglpuw coordination.k8s.io/leases',
  'cdDpu resource.k8s.io/resourceclaims,resourceclaimtemplates',
  VIEW,
].join(';');

export const CLUSTER_ROLES: Readonly<Record<string, string>> = {
  'cluster-admin': '* */*;* ~*',
  admin: `${EDIT};c authorization.k8s.io/localsubjectaccessreviews;cdDglpuw rbac.authorization.k8s.io/rolebindings,roles`,
  edit: EDIT,
  view: VIEW,
  'system:basic-user':
    'c authentication.k8s.io/selfsubjectreviews;c authorization.k8s.io/selfsubjectaccessreviews,selfsubjectrulesreviews',
  'system:node':
    'glw /services;cglwup /nodes;up /nodes/status,pods/status;cup /events;glwcd /pods;c /pods/eviction,serviceaccounts/token;glw /configmaps,secrets;gcupd coordination.k8s.io/leases',
  'system:node-proxier': `lw /services,endpoints;glw /nodes;${EVENTS};lw discovery.k8s.io/endpointslices`,
  'system:kube-scheduler': `${EVENTS};c coordination.k8s.io/leases;lw coordination.k8s.io/leases;gu coordination.k8s.io/leases=kube-scheduler;glw /nodes;dglw /pods;c /bindings,pods/binding;pu /pods/status;glw /replicationcontrollers,services;glw apps/replicasets,statefulsets;glw policy/poddisruptionbudgets;glwup /persistentvolumeclaims,persistentvolumes;glw storage.k8s.io/storageclasses;glw /namespaces`,
  'system:kube-controller-manager': `${EVENTS};c coordination.k8s.io/leases;gu coordination.k8s.io/leases=kube-controller-manager;c /secrets,serviceaccounts;d /secrets;g /namespaces,secrets,serviceaccounts,configmaps;u /secrets,serviceaccounts;lw */*`,
  'system:kube-dns': 'lw /endpoints,services',
};

/** What each controller may do with its own service account. */
export const CONTROLLER_ROLES: Readonly<Record<string, string>> = {
  'certificate-controller': `dglw certificates.k8s.io/certificatesigningrequests;u certificates.k8s.io/certificatesigningrequests/approval,certificatesigningrequests/status;a certificates.k8s.io/signers=kubernetes.io/kube-apiserver-client-kubelet;s certificates.k8s.io/signers=kubernetes.io/kube-apiserver-client,kubernetes.io/kube-apiserver-client-kubelet,kubernetes.io/kubelet-serving,kubernetes.io/legacy-unknown;${EVENTS}`,
  'cronjob-controller': `gluw batch/cronjobs;cdglpuw batch/jobs;u batch/cronjobs/status,cronjobs/finalizers;dl /pods;${EVENTS}`,
  'daemon-set-controller': `glw apps/daemonsets;u apps/daemonsets/status,daemonsets/finalizers;lw /nodes;cdlpw /pods;c /pods/binding;cdglpuw apps/controllerrevisions;${EVENTS}`,
  'deployment-controller': `gluw apps/deployments;u apps/deployments/status,deployments/finalizers;cdglpuw apps/replicasets;glwu /pods;${EVENTS}`,
  'disruption-controller': `glw apps/deployments,replicasets,statefulsets;glw policy/poddisruptionbudgets;u policy/poddisruptionbudgets/status;pu /pods/status;glw /pods,replicationcontrollers;g */*/scale;${EVENTS}`,
  'endpoint-controller': `glw /pods,services;cdgluw /endpoints;c /endpoints/restricted;${EVENTS}`,
  'endpointslice-controller': `glw /services,pods,nodes;u /services/finalizers;cdgluw discovery.k8s.io/endpointslices;c discovery.k8s.io/endpointslices/restricted;${EVENTS}`,
  'endpointslicemirroring-controller': `glw /endpoints,services;u /services/finalizers,endpoints/finalizers;cdgluw discovery.k8s.io/endpointslices;${EVENTS}`,
  'generic-garbage-collector': `dglpuw */*;${EVENTS}`,
  'horizontal-pod-autoscaler': `glw autoscaling/horizontalpodautoscalers;u autoscaling/horizontalpodautoscalers/status;gu */*/scale;lw /pods;lw metrics.k8s.io/pods;glw custom.metrics.k8s.io|external.metrics.k8s.io/*;${EVENTS}`,
  'job-controller': `glpuw batch/jobs;u batch/jobs/status,jobs/finalizers;cdlpw /pods;${EVENTS}`,
  'namespace-controller': 'dglw /namespaces;u /namespaces/finalize,namespaces/status;dDglpuw */*',
  'node-controller': `cdglpuw /nodes;pu /nodes/status;pu /pods/status;dglw /pods;glw coordination.k8s.io/leases;${EVENTS}`,
  'node-ipam-controller': `glpuw /nodes;pu /nodes/status;${EVENTS}`,
  'attachdetach-controller': `lw /persistentvolumes,persistentvolumeclaims,pods;glw /nodes;pu /nodes/status;gcdlw storage.k8s.io/volumeattachments;glw storage.k8s.io/csidrivers;${EVENTS}`,
  'csi-disk-controller': `cud /persistentvolumes;up /persistentvolumeclaims,persistentvolumeclaims/status;u storage.k8s.io/volumeattachments,volumeattachments/status;${EVENTS}`,
  'ephemeral-volume-controller': `glw /pods;u /pods/finalizers;glwc /persistentvolumeclaims;${EVENTS}`,
  'expand-controller': `glwup /persistentvolumes;up /persistentvolumeclaims/status;glw /persistentvolumeclaims;${EVENTS}`,
  'persistent-volume-binder': `glwucd /persistentvolumes;u /persistentvolumes/status,persistentvolumeclaims/status;glwu /persistentvolumeclaims;glwcd /pods;glw storage.k8s.io/storageclasses;${EVENTS}`,
  'pv-protection-controller': `glwu /persistentvolumes;${EVENTS}`,
  'pvc-protection-controller': `glwu /persistentvolumeclaims;glw /pods;${EVENTS}`,
  'pod-garbage-collector': 'dlw /pods;glw /nodes;p /pods/status',
  'replicaset-controller': `gluw apps/replicasets;u apps/replicasets/status,replicasets/finalizers;cdlpw /pods;${EVENTS}`,
  'replication-controller': `gluw /replicationcontrollers;u /replicationcontrollers/status,replicationcontrollers/finalizers;cdlpw /pods;${EVENTS}`,
  'resourcequota-controller': `lw */*;u /resourcequotas/status;p /resourcequotas/status;${EVENTS}`,
  'root-ca-cert-publisher': `cu /configmaps;${EVENTS}`,
  'service-account-controller': `c /serviceaccounts;${EVENTS}`,
  'service-controller': `glw /services;pu /services/status,services;lw /nodes;${EVENTS}`,
  'statefulset-controller': `glw apps/statefulsets;u apps/statefulsets/status,statefulsets/finalizers;cdglpuw /pods;u /pods/finalizers;cdglpuw apps/controllerrevisions;cdgluw /persistentvolumeclaims;${EVENTS}`,
  'taint-eviction-controller': `dglw /pods;p /pods/status;glw /nodes;${EVENTS}`,
  'ttl-after-finished-controller': `dglw batch/jobs;${EVENTS}`,
  'ttl-controller': `lpuw /nodes;${EVENTS}`,
};

/** Who is bound to what from the start: `U` a user, `G` a group, `S` a service account of kube-system. */
export const CLUSTER_ROLE_BINDINGS: readonly (readonly [name: string, role: string, subject: string])[] = [
  ['cluster-admin', 'cluster-admin', 'G system:masters'],
  ['kubeadm:cluster-admins', 'cluster-admin', 'G kubeadm:cluster-admins'],
  ['system:basic-user', 'system:basic-user', 'G system:authenticated'],
  ['system:kube-controller-manager', 'system:kube-controller-manager', 'U system:kube-controller-manager'],
  ['system:kube-dns', 'system:kube-dns', 'S kube-dns'],
  ['system:kube-scheduler', 'system:kube-scheduler', 'U system:kube-scheduler'],
  ['system:node-proxier', 'system:node-proxier', 'U system:kube-proxy'],
];
