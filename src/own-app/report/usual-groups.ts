/** In which API group a reader expects a resource, so that a report can leave that group out. */

const RESOURCES: Readonly<Record<string, string>> = {
  '': 'bindings componentstatuses configmaps endpoints events limitranges namespaces nodes persistentvolumeclaims persistentvolumes pods podtemplates replicationcontrollers resourcequotas secrets serviceaccounts services users groups',
  'admissionregistration.k8s.io': 'mutatingwebhookconfigurations validatingwebhookconfigurations',
  'apiextensions.k8s.io': 'customresourcedefinitions',
  'apiregistration.k8s.io': 'apiservices',
  apps: 'controllerrevisions daemonsets deployments replicasets statefulsets',
  'authentication.k8s.io': 'tokenreviews',
  'authorization.k8s.io': 'localsubjectaccessreviews selfsubjectaccessreviews subjectaccessreviews',
  autoscaling: 'horizontalpodautoscalers',
  batch: 'cronjobs jobs',
  'certificates.k8s.io': 'certificatesigningrequests',
  'coordination.k8s.io': 'leases',
  'discovery.k8s.io': 'endpointslices',
  'networking.k8s.io': 'ingressclasses ingresses networkpolicies',
  policy: 'poddisruptionbudgets',
  'rbac.authorization.k8s.io': 'clusterrolebindings clusterroles rolebindings roles',
  'scheduling.k8s.io': 'priorityclasses',
  'storage.k8s.io': 'csidrivers csinodes csistoragecapacities storageclasses volumeattachments',
};

function isUsual(resource: string): boolean {
  const [name = '', group = ''] = resource.split(/\.(.*)/);
  const isListed = Object.hasOwn(RESOURCES, group) && RESOURCES[group]?.split(' ').includes(name.replace(/\/.*/, ''));
  return name !== '*' && (isListed || group === '*');
}

/**
 * `deployments.apps` becomes `deployments`, while `pods.metrics.k8s.io` keeps its group. A rule with several groups pairs
 * each with every resource, so where one pair is the usual one, it stands for the others.
 */
export function withoutUsualGroups(resources: readonly string[]): string[] {
  const nameOf = (resource: string): string => resource.replace(/\..*/, '');
  const usual = resources.filter(isUsual).map(nameOf);
  return [...new Set(resources.map((one) => (usual.includes(nameOf(one)) ? nameOf(one) : one)))];
}
