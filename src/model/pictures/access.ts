/** Whom a binding can name. */
export interface Identity {
  readonly kind: 'ServiceAccount' | 'User' | 'Group';
  readonly name: string;
  readonly namespace?: string;
}

/** `name` is a plural, and may have a subresource: `pods/log`. */
export interface Resource {
  readonly group: string;
  readonly name: string;
}

export const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete'] as const;
export type Verb = (typeof VERBS)[number];

/** The keys of a binding and of its role, which may not exist. */
export interface BoundRole {
  readonly binding: string;
  readonly role: string;
}

export interface Permit extends BoundRole {
  /** It holds only for the objects that a rule's `resourceNames` lists. */
  readonly isByName?: true;
}

/** A verb that nothing grants is absent. */
export type Permits = Readonly<Partial<Record<Verb, Permit>>>;

export interface Access {
  /** In every namespace, apart from those that all users have. */
  readonly roles: readonly BoundRole[];
  /** The resources that those roles name, and some common ones. */
  readonly rows: readonly { readonly resource: Resource; readonly permits: Permits }[];
}

export interface Holder {
  readonly who: Identity;
  readonly permits: Permits;
}

/** The known ways from a permission to more power or to harm, the gravest first. Each needs one of its verbs on one of its resources. */
export const POWERS = {
  everything: { verbs: '*', resources: '*.*' },
  roles: {
    verbs: 'escalate bind',
    resources: 'roles.rbac.authorization.k8s.io clusterroles.rbac.authorization.k8s.io',
  },
  impersonate: { verbs: 'impersonate', resources: 'users groups serviceaccounts' },
  kubelet: { verbs: 'get create', resources: 'nodes/proxy' },
  webhooks: {
    verbs: 'create update patch delete',
    resources:
      'mutatingwebhookconfigurations.admissionregistration.k8s.io validatingwebhookconfigurations.admissionregistration.k8s.io',
  },
  certificates: { verbs: 'update patch', resources: 'certificatesigningrequests/approval.certificates.k8s.io' },
  volumes: { verbs: 'create', resources: 'persistentvolumes' },
  tokens: { verbs: 'create', resources: 'serviceaccounts/token' },
  secrets: { verbs: 'get list watch', resources: 'secrets' },
  pods: { verbs: 'create update patch', resources: 'pods' },
  workloads: {
    verbs: 'create update patch',
    resources:
      'deployments.apps statefulsets.apps daemonsets.apps replicasets.apps replicationcontrollers jobs.batch cronjobs.batch',
  },
  exec: { verbs: 'create', resources: 'pods/exec pods/attach' },
  debug: { verbs: 'update patch', resources: 'pods/ephemeralcontainers' },
  policies: { verbs: 'create update patch delete deletecollection', resources: 'networkpolicies.networking.k8s.io' },
  delete: { verbs: 'delete deletecollection', resources: 'pods deployments.apps statefulsets.apps daemonsets.apps' },
  namespaces: { verbs: 'delete', resources: 'namespaces' },
  claims: { verbs: 'delete deletecollection', resources: 'persistentvolumeclaims' },
  nodes: { verbs: 'update patch', resources: 'nodes' },
  configMaps: { verbs: 'update patch', resources: 'configmaps' },
} as const;
export type Power = keyof typeof POWERS;

/** All that the bindings of somebody grant, apart from what every user may do. Without `namespace`, it holds everywhere. */
export interface Rights {
  readonly roles: readonly string[];
  readonly rules: readonly {
    readonly role: string;
    readonly namespace?: string;
    /** As kubectl writes them: `deployments.apps`. A path begins with a slash. */
    readonly resources: readonly string[];
    readonly verbs: readonly string[];
    /** It holds only for the objects with these names. */
    readonly names?: readonly string[];
  }[];
  readonly powers: readonly { readonly power: Power; readonly namespace?: string; readonly isByName?: true }[];
}

export const userNameOf = ({ kind, name, namespace }: Identity): string =>
  kind === 'ServiceAccount' ? `system:serviceaccount:${namespace}:${name}` : name;
