/** Cluster Autoscaler's taint for a node that it does not need. New pods then prefer other nodes. */
export const DELETION_CANDIDATE = 'DeletionCandidateOfClusterAutoscaler';

/** Its taint for a node that it is draining and deleting. */
export const TO_BE_DELETED = 'ToBeDeletedByClusterAutoscaler';
