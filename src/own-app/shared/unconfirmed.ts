/** What an import has assumed, as far as a workload would not start or serve if it were false. */

import type { Evidence, Unconfirmed } from '../../model/apps/evidence.ts';
import type { Survey } from '../../model/drill/survey.ts';
import type { Answer } from '../../model/import/answers.ts';
import type { ImportPlan, ImportResult, Need, Trouble } from '../../model/import/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';

type Asked = readonly [Unconfirmed['question'], prefix: string, Evidence['say']];

/** Every kind of assumption has to be here, so that a new one cannot pass a threshold unnoticed. */
const QUESTIONS: Readonly<Record<Need['kind'], Asked | undefined>> = {
  Secret: ['provided', 'Secret/', 'absent'],
  ConfigMap: ['provided', 'ConfigMap/', 'absent'],
  keys: ['provided', 'key/', 'key'],
  ServiceAccount: ['provided', 'ServiceAccount/', 'absent'],
  PriorityClass: ['provided', 'PriorityClass/', 'absent'],
  StorageClass: ['provided', 'StorageClass/', 'absent'],
  PersistentVolumeClaim: ['provided', 'PersistentVolumeClaim/', 'absent'],
  volumes: ['provided', 'volume/', 'volume'],
  ingress: ['provided', 'IngressClass/', 'absent'],
  gateway: ['provided', '', 'absent'],
  labels: ['provided', 'label/', 'label'],
  images: ['provided', 'image/', 'image'],
  ports: ['listens', 'port/', 'port'],
  file: ['prepared', 'file/', 'file'],
  values: ['prepared', 'value/', 'value'],
  versions: ['prepared', 'version/', 'version'],
  kubeVersion: ['prepared', 'kubeVersion/', 'kubeVersion'],
  tooling: ['prepared', 'tooling/', 'neverPulled'],
  // Only the result of the import says which scripts have failed.
  scripts: undefined,
  // These have a warning or a question of their own.
  definitions: undefined,
  subcharts: undefined,
  helpers: undefined,
  // The app starts and serves without these.
  metrics: undefined,
  siblings: undefined,
  calls: undefined,
  entrances: undefined,
};

const TOOLING: Readonly<Record<string, Evidence['say']>> = { 'ko://': 'ko', generateName: 'nameless' };

export interface Assumed extends Required<Pick<Survey, 'origins'>> {
  readonly assumed: readonly Unconfirmed[];
}

/** `shown` writes a path of the repository as the user would. */
export function assumedBy(
  { needs, stale = [], origins = {} }: ImportPlan,
  result: ImportResult,
  shown = (path: string): string => path,
): Assumed {
  const all = [
    ...stale,
    ...needs.filter(({ isAssumed }) => isAssumed).flatMap(unconfirmedOf),
    ...result.assumed.map(takenForHealthy),
  ];
  const places = Object.entries(origins).map(([key, { path, line }]) => [key, shown(path) + (line ? `:${line}` : '')]);
  return {
    assumed: all.map(({ found, ...one }) => ({ ...one, found: { ...found, file: found.file && shown(found.file) } })),
    origins: Object.fromEntries(places),
  };
}

const takenForHealthy = ({ key, why, containers = [] }: Trouble): Unconfirmed => ({
  question: 'healthy',
  name: `healthy/${splitKey(key).name}`,
  found: { say: 'failed', object: key, what: why, field: containers.join(', ') },
});

function unconfirmedOf({ kind, names, referenced = names, creators = [], places }: Need): Unconfirmed[] {
  const asked = QUESTIONS[kind];
  if (asked === undefined) return [];
  const [question, prefix, usual] = asked;
  return referenced
    .filter((name) => !creators.some(({ creates }) => creates === name))
    .map((name) => {
      // A pipeline gives every build another tag.
      const lasting = kind === 'images' ? name.replace(/[:@][^/]*$/, '') : name;
      const say = kind === 'tooling' ? (TOOLING[name] ?? usual) : usual;
      const whats: Partial<Record<Evidence['say'], string>> = { absent: prefix + name, port: name.replace(/.*:/, '') };
      return {
        question,
        name: `${prefix}${lasting.match(/[^\s(),]+/g)?.join(':')}`,
        found: { say, what: whats[say] ?? name, ...places?.[name] },
      };
    });
}

/** What the import and the drill have assumed, without what the user has confirmed. */
export const stillUnconfirmed = (
  survey: Survey,
  assumed: readonly Unconfirmed[],
  confirmed: readonly string[],
): Unconfirmed[] => {
  const patterns = confirmed.flatMap(patternsIn);
  return [...assumed, ...(survey.unconfirmed ?? [])].filter(
    (one) => !patterns.some((pattern) => confirms(pattern, one)),
  );
};

/** A line that confirms nothing would hide the next mistake of that name. A flag may be meant for several apps. */
export function staleAnswers(
  survey: Survey,
  assumed: readonly Unconfirmed[],
  confirmed: readonly Answer[],
  shown = (path: string): string => path,
): string[] {
  const all = stillUnconfirmed(survey, assumed, []);
  const names = [...new Set(all.map(({ name }) => name))].join(', ') || 'nothing';
  return confirmed.flatMap(({ value, path, line }) =>
    patternsIn(value).flatMap((pattern) => {
      if (path === undefined || all.some((one) => confirms(pattern, one))) return [];
      const place = line === undefined ? shown(path) : `${shown(path)}:${line}`;
      return `${place}: confirm: No question asks about ${pattern}. Correct or remove it. The drill has assumed: ${names}.`;
    }),
  );
}

/** Each value of `--confirm` is a list. */
const patternsIn = (value: string): string[] => value.split(/, */);

/** A pattern that ends in `*` covers all names that begin like it. */
const confirms = (pattern: string, { name }: Unconfirmed): boolean =>
  pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
