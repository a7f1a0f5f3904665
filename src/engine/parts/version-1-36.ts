/** The schemas that Kubernetes 1.36 adds or changes. */
export { SCHEMA_CHANGES as default } from '../api/generated/changes-1-36.ts';
