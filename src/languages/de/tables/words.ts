import type { Tables } from '../../tables.ts';
import { CLOUD_BEATS } from '../words/beats-of-cloud.ts';
import { CLUSTER_BEATS } from '../words/beats-of-cluster.ts';
import { POD_BEATS } from '../words/beats-of-pods.ts';
import { REQUEST_BEATS } from '../words/beats-of-requests.ts';
import { WISH_BEATS } from '../words/beats-of-wishes.ts';
import { FACTS } from '../words/facts.ts';
import { FAULTS } from '../words/faults.ts';
import { GLOSSARY } from '../words/glossary.ts';
import { HEALTH_TITLES, HEALTH_TROUBLES } from '../words/health.ts';
import { LABELS } from '../words/labels.ts';
import { MILESTONE_BEATS } from '../words/milestones.ts';
import { WORKLOAD_BEATS } from '../words/workloads.ts';

export const TABLES: Tables = {
  words: {
    facts: FACTS,
    labels: LABELS,
    faults: FAULTS,
    health: HEALTH_TITLES,
    troubles: HEALTH_TROUBLES,
    beats: {
      ...WISH_BEATS,
      ...MILESTONE_BEATS,
      ...WORKLOAD_BEATS,
      ...CLOUD_BEATS,
      ...POD_BEATS,
      ...REQUEST_BEATS,
      ...CLUSTER_BEATS,
    },
    glossary: async () => GLOSSARY,
  },
};
