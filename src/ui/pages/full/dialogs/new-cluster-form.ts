import type { ClusterOptions } from '../../../../model/cluster.ts';
import { MOST_PODS, MOST_PODS_PER_NODE, MOST_WORKERS, MOST_ZONES, zoneNames } from '../../../../model/runs/sizes.ts';
import type { NewClusterForm } from '../../../session/cluster-form.ts';
import { TEXT } from './new-cluster-text.ts';

export type FormErrors = Partial<Record<keyof NewClusterForm, string>>;

/** Sizes to choose from, as the fields that they fill in. */
export const SIZES = [
  { workers: '3', zones: '', pods: '' },
  ...[
    [12, 60],
    [60, 600],
    [200, 4_000],
    [MOST_WORKERS, MOST_PODS],
  ].map(([workers, pods]) => ({ workers: `${workers}`, zones: zoneNames(3).join(', '), pods: `${pods}` })),
] as const;

const MOST_CONTROL_PLANES = 7;
const MOST_ETCD_MEMBERS = 7;
const MOST_SEED = 2 ** 32 - 1;
const MOST_CPU_MILLIS = 1_024_000;
const BYTES: Readonly<Record<string, number>> = {
  '': 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
};
const LEAST_MEMORY = 512 * 2 ** 20;
const MOST_MEMORY = 64 * 2 ** 40;
/** A label value, as zones become one on each node. */
const ZONE = /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/i;

/** What the form asks for, or a sentence for each field that is wrong. */
export function readForm(
  form: NewClusterForm,
): { readonly options: ClusterOptions; readonly pods?: number } | { readonly errors: FormErrors } {
  const named = form.zones
    .split(',')
    .map((zone) => zone.trim())
    .filter((zone) => zone !== '');
  // A number alone says how many there are.
  const isCount = /^\d+$/.test(form.zones.trim());
  const zones = isCount ? zoneNames(Math.min(Number(form.zones), MOST_ZONES + 1)) : named;
  const errors: FormErrors = withoutUndefined({
    workers: wrongWhole(form.workers, 1, MOST_WORKERS),
    pods: wrongPods(form),
    controlPlanes: wrongIfAny(form.controlPlanes, form.cloud ? 0 : 1, MOST_CONTROL_PLANES),
    etcdMembers: wrongIfAny(
      form.etcdMembers,
      1,
      form.cloud && numberOf(form.controlPlanes) === 0 ? 1 : MOST_ETCD_MEMBERS,
    ),
    cpu: wrongCpu(form.cpu.trim()),
    memory: wrongMemory(form.memory.trim()),
    zones: wrongZones(zones),
    seed: wrongWhole(form.seed, 0, MOST_SEED),
  });
  if (Object.keys(errors).length > 0) return { errors };
  return {
    ...(Number(form.pods) > 0 && { pods: Number(form.pods) }),
    options: {
      seed: Number(form.seed),
      version: form.version,
      workers: Number(form.workers),
      profile: form.cloud ? 'cloud' : form.profile === 'kind' ? undefined : form.profile,
      controlPlanes: numberOf(form.controlPlanes) ?? (form.cloud && form.profile === 'ha' ? 3 : undefined),
      ...(form.cloud && !form.cloudController && { cloudController: false }),
      ...(form.cloud && form.addons && form.nodeAutoscaler && { nodeAutoscaler: true }),
      ...(form.nftables && { proxyConfig: { mode: 'nftables' } }),
      etcdMembers: numberOf(form.etcdMembers),
      zones: zones.length > 0 ? zones : undefined,
      nodeResources: { cpu: form.cpu.trim(), memory: form.memory.trim() },
      addons: form.addons ? undefined : false,
      ...(form.bare && form.addons && !form.cloud && { bare: true, etcdMembers: undefined }),
    },
  };
}

const numberOf = (text: string): number | undefined => (text.trim() === '' ? undefined : Number(text));

function wrongIfAny(text: string, least: number, most: number): string | undefined {
  return text.trim() === '' ? undefined : wrongWhole(text, least, most);
}

function wrongWhole(text: string, least: number, most: number): string | undefined {
  if (!/^\d+$/.test(text.trim())) return TEXT.wrong.whole(least, most);
  const value = Number(text);
  if (value < least) return TEXT.wrong.atLeast(least);
  return value > most ? TEXT.wrong.atMost(most) : undefined;
}

function wrongPods({ pods, workers, bare, addons, cloud }: NewClusterForm): string | undefined {
  const wrong = wrongIfAny(pods, 0, MOST_PODS);
  if (wrong !== undefined || Number(pods) === 0) return wrong;
  if (bare && addons && !cloud) return TEXT.wrong.bare;
  return Number(pods) > Number(workers) * MOST_PODS_PER_NODE ? TEXT.wrong.perNode(MOST_PODS_PER_NODE) : undefined;
}

function wrongCpu(text: string): string | undefined {
  const match = /^(\d+(?:\.\d+)?)(m?)$/.exec(text);
  if (match === null) return TEXT.wrong.cpu;
  const millis = Number(match[1]) * (match[2] === 'm' ? 1 : 1000);
  if (millis < 1000) return TEXT.wrong.tooSmall('1');
  return millis > MOST_CPU_MILLIS ? TEXT.wrong.atMost('1024') : undefined;
}

function wrongMemory(text: string): string | undefined {
  const match = /^(\d+(?:\.\d+)?)([kMGT]|[KMGT]i)?$/.exec(text);
  if (match === null) return TEXT.wrong.memory;
  const bytes = Number(match[1]) * (BYTES[match[2] ?? ''] ?? 0);
  if (bytes < LEAST_MEMORY) return TEXT.wrong.tooSmall('512Mi');
  return bytes > MOST_MEMORY ? TEXT.wrong.atMost('64Ti') : undefined;
}

function wrongZones(zones: readonly string[]): string | undefined {
  if (zones.length > MOST_ZONES) return TEXT.wrong.atMost(MOST_ZONES);
  const bad = zones.find((zone) => !ZONE.test(zone) || zone.length > 63);
  if (bad !== undefined) return TEXT.wrong.label(bad);
  const twice = zones.find((zone, i) => zones.indexOf(zone) !== i);
  return twice === undefined ? undefined : TEXT.wrong.twice(twice);
}

function withoutUndefined(errors: FormErrors): FormErrors {
  return Object.fromEntries(Object.entries(errors).filter(([, sentence]) => sentence !== undefined));
}
