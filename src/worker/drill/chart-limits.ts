/** The workloads whose Helm chart refuses to render a second replica. A release's Secret has its templates. */
import { gunzipSync, strFromU8 } from 'fflate/browser';
import type { Release } from '../../engine/programs/helm/release.ts';
import type { Secret } from '../../model/api/generated/types.ts';
import { base64Bytes, decodeBase64 } from '../../model/base64.ts';
import { listAt } from '../../model/dump/dumped.ts';
import { keyOf } from '../../model/keys.ts';
import type { ObjectStore } from '../../model/object-store.ts';

const MOST_BYTES = 2 ** 24;
const REFUSAL = /\bfail\s+(?:\(printf\s+)?"([^"\n]*replica[^"\n]*)"/gi;
const FROM_VALUES = /replicas: *\{\{/;
const OF_SECOND = /(must be( set to)?|(more|greater) than|only|exactly|at most|>) ?(1|one)\b|single|multiple/i;

/** The chart's own message or line, by the key of the workload. */
export function chartLimitsIn(store: ObjectStore): ReadonlyMap<string, string> {
  const secrets = (store.list('Secret') as Secret[]).filter(
    ({ metadata: { labels } }) => labels?.owner === 'helm' && labels.status === 'deployed',
  );
  return new Map(secrets.flatMap(limitsIn));
}

/** Helm's own decoder would load much of the terminal with it. Like Helm, this ignores a Secret that it cannot read. */
function limitsIn({ data }: Secret): (readonly [string, string])[] {
  try {
    const packed = Uint8Array.from(base64Bytes(decodeBase64(data?.release ?? '')));
    return limitsOf(JSON.parse(strFromU8(gunzipSync(packed, { out: new Uint8Array(MOST_BYTES) }))));
  } catch {
    return [];
  }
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
  const templates = listAt(chart, 'templates').map(({ name, data }) => ({ name, text: decodeBase64(`${data}`) }));
  // Where other workloads take their replicas from the values, a fixed number is no oversight.
  const fixed = templates.some(({ text }) => FROM_VALUES.test(text))
    ? templates.filter(({ text }) => /^ {2}replicas: 1\b/m.test(text) && !FROM_VALUES.test(text))
    : [];
  const refused = templates.flatMap(({ name, text }) =>
    [...text.matchAll(REFUSAL)].flatMap(([, message = '']) => {
      if (!OF_SECOND.test(message)) return [];
      const beside = workloads.filter(({ source }) => source === name || workloads.length === 1);
      const words = message.toLowerCase().split(/[^a-z]+/);
      const named = (beside.length > 0 ? beside : workloads).filter(({ word }) => word && words.includes(word));
      return (named.length > 0 ? named : beside).map(({ key }) => [key, message] as const);
    }),
  );
  const single = workloads.filter(({ source }) => fixed.some(({ name }) => name === source));
  return [...single.map(({ key }) => [key, 'replicas: 1'] as const), ...refused];
}
