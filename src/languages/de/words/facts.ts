import type { Facts } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { APPS } from './apps.ts';
import { ETCD } from './etcd.ts';
import { FAULT_NEWS } from './faults.ts';
import { HEALTH } from './health.ts';
import { MESSAGES, OWN } from './messages.ts';
import { MILESTONES } from './milestones.ts';
import { NEWS } from './news.ts';
import { RULES } from './rules.ts';
import { USERS } from './users.ts';
import { WORKLOADS } from './workloads.ts';
import { WRITES } from './writes.ts';

export const FACTS: Words<Facts> = {
  ...WRITES,
  ...MILESTONES,
  ...WORKLOADS,
  ...NEWS,
  ...ETCD,
  ...MESSAGES,
  ...OWN,
  ...FAULT_NEWS,
  ...HEALTH,
  ...APPS,
  ...USERS,
  ...RULES,
};
