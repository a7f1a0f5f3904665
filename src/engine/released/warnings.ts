/** Tells a program that its cluster or its snapshot has an option that no longer exists. */
import { type RemovedOption, removedFrom } from '../../model/released/removed-options.ts';
import type { ClusterOptions } from '../../model/state/options.ts';

/** Only the package's entry comes here, and wherever that runs there is a console. */
declare const console: { warn(text: string): void };

const WARNINGS: Readonly<Record<RemovedOption, string>> = {
  lenient:
    'the option lenient has been removed, so pods start by the same rules as in any other cluster. If one no longer starts, diagnose() says what to change.',
  formerMinikube: 'the option formerMinikube has been removed, so "minikube start" makes minikube\'s own cluster.',
  large: 'the profile large has been removed. Use the profile kind, which is the same.',
};

const given = new Set<RemovedOption>();

/** Each warning is given once. */
export function warnOfRemoved(options: ClusterOptions): void {
  for (const name of removedFrom(options)) {
    if (!given.has(name)) console.warn(`kube-orrery: ${WARNINGS[name]}`);
    given.add(name);
  }
}
