/** The workloads whose Helm chart refuses to render a second replica. A release's Secret has its templates. */
import { decodeReleases, type Release } from '../../engine/programs/helm/release.ts';
import type { Secret } from '../../model/api/generated/types.ts';
import { decodeBase64 } from '../../model/base64.ts';
import { listAt } from '../../model/dump/dumped.ts';
import { keyOf } from '../../model/keys.ts';
import type { ObjectStore } from '../../model/object-store.ts';

const REFUSAL = /\bfail\s+(?:\(printf\s+)?"([^"\n]*replica[^"\n]*)"/gi;
const OF_SECOND = /(must be( set to)?|(more|greater) than|only|exactly|at most|>) ?(1|one)\b|single|multiple/i;

/** The chart's own message, by the key of the workload. */
export function chartLimitsIn(store: ObjectStore): ReadonlyMap<string, string> {
  const secrets = (store.list('Secret') as Secret[]).filter(
    ({ metadata: { labels } }) => labels?.owner === 'helm' && labels.status === 'deployed',
  );
  return new Map(decodeReleases(secrets).flatMap(limitsOf));
}

function limitsOf({ chart, manifest = '', namespace }: Release): (readonly [string, string])[] {
  const workloads = manifest.split(/^---$/m).flatMap((text) => {
    const [kind, name, source = ''] = [
      /^kind: *"?(Deployment|StatefulSet)\b/m,
      /^(?: {2}|metadata: *\{ *)name: *["']?([\w.-]+)/m,
      /^# Source: [^/]*\/(.*)/m,
    ].map((pattern) => pattern.exec(text)?.[1]);
    return kind && name ? { key: keyOf(kind, namespace, name), word: name.match(/[a-z]+/g)?.at(-1), source } : [];
  });
  return listAt(chart, 'templates').flatMap(({ name, data }) =>
    [...(decodeBase64(`${data}`) ?? '').matchAll(REFUSAL)].flatMap(([, message = '']) => {
      if (!OF_SECOND.test(message)) return [];
      const beside = workloads.filter(({ source }) => source === name || workloads.length === 1);
      const words = message.toLowerCase().split(/[^a-z]+/);
      const named = (beside.length > 0 ? beside : workloads).filter(({ word }) => word && words.includes(word));
      return (named.length > 0 ? named : beside).map(({ key }) => [key, message] as const);
    }),
  );
}
