/** Corrects a command in which kubectl has not recognised the type of the object. */
import { areOneTypoApart } from '../../../model/text/typos.ts';
import { TEXT } from './text.ts';

/** Everyday words, and the types that they stand for. */
const EVERYDAY: readonly (readonly [RegExp, string])[] = [
  [/^(claim|volume-?claim|volume|disk)s?$/, 'pvc'],
  [/^(config|config-map|setting)s?$/, 'configmap'],
  [/^(network-)?polic(y|ies)$/, 'networkpolicy'],
  [/^autoscalers?$/, 'hpa'],
  [/^cron(-job)?s?$/, 'cronjob'],
  [/^(service-)?accounts?$/, 'serviceaccount'],
  [/^routes?$/, 'httproute'],
  [/^(app|dep)s?$/, 'deployment'],
  [/^(machine|worker|host)s?$/, 'node'],
];

const COMMON = ['pod', 'node', 'deployment', 'service', 'configmap', 'secret', 'namespace', 'statefulset', 'cronjob'];

/** Commands that beginners nearly always mean for a Deployment. */
const FOR_DEPLOYMENT = /^\S+ +(scale|rollout|autoscale|expose|set +(image|env|resources)) /;

/** `pods` are the keys of the cluster's pods. */
export function typeFor(line: string, output: string, pods: readonly string[]): string | undefined {
  const typed = /resource type "([\w-]+)"/.exec(output)?.[1];
  if (typed === undefined) return undefined;
  const place = new RegExp(`(?<= )${typed}(?=[ /]|$)`);
  if (!place.test(line)) return undefined;
  const corrected = (words: string): string => line.trim().replace(place, words);
  const hasPod = (ending: string): boolean => pods.some((key) => new RegExp(`/${typed}${ending}$`).test(key));
  const owner = hasPod('') ? 'pod' : hasPod('-\\d+') ? 'statefulset' : hasPod('-\\w{6,10}-\\w{5}') && 'deployment';
  if (owner) return TEXT.needsType(corrected(`${owner} ${typed}`));
  const word = typed.toLowerCase();
  const type =
    EVERYDAY.find(([words]) => words.test(word))?.[1] ??
    COMMON.flatMap((one) => [one, `${one}s`]).find((one) => areOneTypoApart(word, one));
  if (type) return TEXT.otherType(type, corrected(type));
  return FOR_DEPLOYMENT.test(line.trim()) ? TEXT.needsType(corrected(`deployment ${typed}`)) : undefined;
}
