/** Reads the position of a switch or a slider from the cluster, where its actions say exactly what to look at. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Deployment } from '../../model/api/generated/types.ts';
import type { Fault } from '../../model/cluster.ts';
import { sleepMsOf } from '../../model/figures/actions.ts';
import { type FigureSlider, type FigureSwitch, isSlider, type Setting } from '../../model/figures/controls.ts';
import { valuesOfFlag } from '../../model/figures/parsed.ts';
import type { Step } from '../../model/steps/steps.ts';
import { isAimedAt } from '../../runs/steps/performer.ts';
import { kindNamed } from '../../scene/figure/kinds.ts';
import { parseStep } from '../parse.ts';

/** Undefined where the cluster does not tell. */
export const positionOf = (setting: Setting, cluster: SimulatedCluster): number | undefined =>
  isSlider(setting) ? replicasOf(setting, cluster) : positionByFaults(setting, cluster);

/** Without waits and sentences, which leave the cluster alone. */
const changesIn = (steps: readonly Step[] = []): Step[] =>
  steps.filter((step) => (typeof step === 'string' ? !sleepMsOf(step) : !('wait' in step || 'write' in step)));

function replicasOf({ run, name: variable = 'value' }: FigureSlider, cluster: SimulatedCluster): number | undefined {
  const [command, other] = changesIn(run);
  if (command === undefined || other !== undefined) return undefined;
  const [{ kubectl } = {}, second] = parseStep(command).commands;
  if (kubectl?.verb !== 'scale' || second !== undefined) return undefined;
  const { namespace = 'default', args } = kubectl;
  const [replicas = ''] = valuesOfFlag(args, '--replicas');
  if (!['$value', `$${variable}`].includes(replicas)) return undefined;
  const operands = args.filter((arg) => arg !== replicas && !arg.startsWith('--replicas'));
  const [, word, name = ''] = /^(\w+)(?:\.apps)?[/ ](\S+)$/.exec(operands.join(' ')) ?? [];
  const kind = word && kindNamed(word.toLowerCase());
  return kind ? (cluster.get(kind, namespace, name) as Deployment | undefined)?.spec?.replicas : undefined;
}

/** For a switch that only injects faults in one position, and only heals in the other. */
function positionByFaults({ on, off }: FigureSwitch, cluster: SimulatedCluster): number | undefined {
  const sides = [off, on].map(changesIn);
  const healing = sides.findIndex((steps) => steps.every((step) => 'heal' in Object(step)));
  const faults = sides[1 - healing]?.map((step): Fault | undefined => Object(step).break) ?? [];
  if (faults.length === 0 || faults.includes(undefined)) return undefined;
  const active = faults.filter((written) => cluster.faults.some(({ fault }) => isAsWritten(fault, written as Fault)));
  if (active.length === 0) return healing;
  return active.length === faults.length ? 1 - healing : undefined;
}

const isAsWritten = (fault: Fault, { target = [], inMs: _, forMs: __, ...options }: Fault): boolean =>
  [target].flat().every((one) => isAimedAt(fault, one)) &&
  Object.entries(options).every(([name, value]) => `${fault[name]}` === `${value}`);
