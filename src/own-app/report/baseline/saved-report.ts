/** The part of a report in JSON with which a later drill is compared. Fields that some releases lack are optional. */

import type { MountedVolume, Storage } from '../../../model/apps/storage.ts';
import type { DrillCall, DrillEntrance, DrillFailure } from '../../../model/drill/survey.ts';
import type { NodeSize } from '../../../model/machines/node-sizes.ts';
import type { Setup } from '../outline.ts';

export interface SavedFailure extends DrillFailure {
  readonly down: readonly { readonly workload: string; readonly seconds: number; readonly recovered: boolean }[];
  readonly dataLost: readonly { readonly workload: string }[];
  readonly minorities: readonly { readonly workload: string; readonly isVoting?: boolean }[];
  readonly entrances: readonly { readonly service: string; readonly lostRequests: number }[];
  readonly finished: boolean;
  /** The workloads that keep it from finishing. Earlier reports list them among all that it concerns. */
  readonly stuckOn?: readonly string[];
  readonly workloads: readonly string[];
  readonly why: string;
}

export interface SavedReport {
  readonly setup?: Setup;
  readonly unready: readonly { readonly workload: string; readonly ready: number }[];
  readonly undeployed?: readonly string[];
  readonly input?: readonly string[];
  readonly findings: readonly { readonly weakness: string; readonly workloads: readonly string[] }[];
  readonly questions?: readonly { readonly id: string; readonly about: readonly string[] }[];
  readonly roles: readonly { readonly workload: string; readonly role: string }[];
  readonly safeguards?: readonly {
    readonly workload: string;
    readonly hasPreStop: boolean;
    readonly hasProbe: boolean;
    readonly probedPaths: readonly string[];
  }[];
  readonly ports?: readonly { readonly service: string; readonly ports: readonly number[] }[];
  readonly storage: readonly Storage[];
  readonly volumes?: readonly MountedVolume[];
  readonly failures: readonly SavedFailure[];
  readonly capacity: { readonly nodes: number; readonly nodeSize?: NodeSize };
  readonly network: {
    readonly published: readonly { readonly service: string }[];
    readonly blocked: readonly { readonly from: string; readonly to: string }[];
    readonly closedEntrances: readonly { readonly service: string }[];
    readonly allowed: readonly { readonly workload: string; readonly callers: readonly string[] }[];
  };
  readonly assumptions: {
    readonly perSecond: number;
    readonly startMs: number;
    readonly uncalled?: readonly string[];
    readonly entrances: readonly Pick<DrillEntrance, 'service' | 'isUsed'>[];
    readonly calls: readonly Pick<DrillCall, 'from' | 'to' | 'off'>[];
  };
}

/** A list has the shape of its items. A field whose name ends in a question mark may be absent. */
type Shape = 'string' | 'number' | 'boolean' | readonly [Shape] | { readonly [field: string]: Shape };

const OF_WORKLOAD = { workload: 'string' } as const;
const OF_SERVICE = { service: 'string' } as const;
const CALL = { from: 'string', to: 'string' } as const;

const SHAPE: Shape = {
  'setup?': { seed: 'number', workers: 'number', zones: 'number', isCloud: 'boolean', kinds: ['string'] },
  unready: [{ ...OF_WORKLOAD, ready: 'number' }],
  'undeployed?': ['string'],
  'input?': ['string'],
  findings: [{ weakness: 'string', workloads: ['string'] }],
  'questions?': [{ id: 'string', about: ['string'] }],
  roles: [{ ...OF_WORKLOAD, role: 'string' }],
  'safeguards?': [{ ...OF_WORKLOAD, hasPreStop: 'boolean', hasProbe: 'boolean', probedPaths: ['string'] }],
  'ports?': [{ ...OF_SERVICE, ports: ['number'] }],
  storage: [{ ...OF_WORKLOAD, place: 'string' }],
  'volumes?': [
    {
      ...OF_WORKLOAD,
      mountPath: 'string',
      kind: 'string',
      name: 'string',
      'subPath?': 'string',
      'directory?': 'string',
    },
  ],
  failures: [
    {
      kind: 'string',
      target: 'string',
      down: [{ ...OF_WORKLOAD, seconds: 'number' }],
      dataLost: [OF_WORKLOAD],
      minorities: [OF_WORKLOAD],
      entrances: [{ ...OF_SERVICE, lostRequests: 'number' }],
      finished: 'boolean',
      'stuckOn?': ['string'],
      workloads: ['string'],
    },
  ],
  capacity: { nodes: 'number', 'nodeSize?': { cpus: 'number', gibs: 'number' } },
  network: {
    published: [OF_SERVICE],
    blocked: [CALL],
    closedEntrances: [OF_SERVICE],
    allowed: [{ ...OF_WORKLOAD, callers: ['string'] }],
  },
  assumptions: {
    perSecond: 'number',
    startMs: 'number',
    'uncalled?': ['string'],
    entrances: [{ ...OF_SERVICE, isUsed: 'boolean' }],
    calls: [CALL],
  },
};

/** The report, or a sentence that says why the value cannot be a baseline. */
export function asBaseline(value: unknown): SavedReport | string {
  const { format, version } = Object(value);
  if (format !== 'orrery-drill') return 'This is not the report of a drill. Make one with --format json.';
  if (version !== 1) return `This report has the format ${JSON.stringify(version)}, and this Orrery reads only 1.`;
  const wrong = misfitIn(value, SHAPE, '');
  if (wrong !== undefined) return `This report is damaged: ${wrong.slice(1)} is missing or has the wrong type.`;
  const report = value as SavedReport;
  if (report.assumptions.perSecond <= 0) return 'This report is damaged: assumptions.perSecond is not above 0.';
  return report.failures.length > 0 ? report : 'No failure was played in this report, so it cannot be a baseline.';
}

/** The path of the first field that does not have its shape. */
function misfitIn(value: unknown, shape: Shape, path: string): string | undefined {
  if (typeof shape === 'string') return typeof value === shape ? undefined : path;
  if (typeof value !== 'object' || value === null || Array.isArray(value) !== Array.isArray(shape)) return path;
  if (Array.isArray(value))
    return value.map((item, index) => misfitIn(item, (shape as [Shape])[0], `${path}[${index}]`)).find(Boolean);
  return Object.entries(shape)
    .map(([field, inner]) => {
      const name = field.replace('?', '');
      const given = (value as Record<string, unknown>)[name];
      return given === undefined && name !== field ? undefined : misfitIn(given, inner, `${path}.${name}`);
    })
    .find(Boolean);
}

export const workloadsOf = ({ roles }: SavedReport): string[] => roles.map(({ workload }) => workload);

export const usedEntrancesOf = ({ assumptions }: SavedReport): string[] =>
  assumptions.entrances.flatMap(({ service, isUsed }) => (isUsed ? service : []));

export const without = <T>(all: readonly T[], others: readonly T[]): T[] => all.filter((one) => !others.includes(one));
