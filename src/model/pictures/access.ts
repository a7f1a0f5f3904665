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

export const userNameOf = ({ kind, name, namespace }: Identity): string =>
  kind === 'ServiceAccount' ? `system:serviceaccount:${namespace}:${name}` : name;
