/** How challenges and exam tasks are sorted. */

export const TOPICS = [
  'pods',
  'workloads',
  'configuration',
  'scheduling',
  'services',
  'storage',
  'security',
  'cluster',
] as const;

export const DIFFICULTIES = ['easy', 'medium', 'hard'] as const;

/** The domains of the CNCF's curricula (github.com/cncf/curriculum), with their share of the exam in percent. */
export const DOMAINS = {
  'ckad/design': 20,
  'ckad/deployment': 20,
  'ckad/observability': 15,
  'ckad/configuration': 25,
  'ckad/networking': 20,
  'cka/architecture': 25,
  'cka/workloads': 15,
  'cka/networking': 20,
  'cka/storage': 10,
  'cka/troubleshooting': 30,
} as const;

export type Topic = (typeof TOPICS)[number];
export type Difficulty = (typeof DIFFICULTIES)[number];
export type Domain = keyof typeof DOMAINS;
