import type { KubernetesObject } from '../../../model/api/object.ts';
import { CREATED_AT } from './columns.ts';
import { type Kind, kind } from './kind.ts';

const review = (apiVersion: string, name: string, namespaced = false): Kind =>
  kind<KubernetesObject>(apiVersion, name, { namespaced, verbs: ['create'], checks: {}, columns: CREATED_AT });

/** Questions in the form of objects: a POST is answered with the object and its status, and nothing is stored. */
export const REVIEWS: readonly Kind[] = [
  review('authentication.k8s.io/v1', 'SelfSubjectReview'),
  review('authentication.k8s.io/v1', 'TokenReview'),
  review('authorization.k8s.io/v1', 'LocalSubjectAccessReview', true),
  review('authorization.k8s.io/v1', 'SelfSubjectAccessReview'),
  review('authorization.k8s.io/v1', 'SelfSubjectRulesReview'),
  review('authorization.k8s.io/v1', 'SubjectAccessReview'),
];
