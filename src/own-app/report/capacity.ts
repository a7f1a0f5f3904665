/** What a report says about the size of the nodes. */

import type { Requests } from '../../model/api/quantity.ts';
import type { DrillReport } from '../../model/drill/protocol.ts';
import { crowdedOut, SMALL_NODES, type Survey } from '../../model/drill/survey.ts';
import type { NodeSize } from '../../model/machines/node-sizes.ts';
import { chartAdviceOf } from './chart-advice.ts';
import type { Namer } from './names.ts';
import { type Answer, answerFrom, code, keysOf, listOf, TEXT, when } from './words.ts';

export const sizeOf = (size: NodeSize): string => TEXT.fit.size(size);

/** The size of node with which to run again, if the app does not fit. */
export function largerSize(survey: Survey): NodeSize | undefined {
  const { suggested: enough, nodeSize: now } = survey.fit;
  const isLarger = enough && now && (enough.cpus > now.cpus || enough.gibs > now.gibs);
  return isLarger && crowdedOut(survey).length > 0 ? enough : undefined;
}

export const isOnSmallNodes = ({ fit: { nodes, nodeSize } }: Survey): boolean =>
  JSON.stringify({ nodes, ...nodeSize }) === JSON.stringify(SMALL_NODES);

export const flagsFor = ({ cpus, gibs }: NodeSize): string => `--cpu ${cpus} --memory ${gibs}Gi`;

const cpus = (millis: number): number => Math.round(millis / 10) / 100;
const gibs = (bytes: number): number => +(bytes / 2 ** 30).toFixed(2);

const amountText = ({ cpuMillis, memoryBytes }: Requests): string =>
  sizeOf({ cpus: cpus(cpuMillis), gibs: gibs(memoryBytes) });

/** It speaks only of the nodes on which the scheduler has really placed the pods. */
export function capacityOf({ survey, rows }: DrillReport, say: Namer): Answer {
  const { nodes, nodeSize, requested, available, operated, withoutRequests, needsEveryNode, atMaximum, heaps } =
    survey.fit;
  const words = TEXT.fit;
  const here = { nodes, size: nodeSize ? sizeOf(nodeSize) : '' };
  const crowded = crowdedOut(survey);
  const unplaced = keysOf(survey.unready.filter(({ unschedulable, status }) => unschedulable || status === undefined));
  const fates = rows.flatMap(({ causes }) => causes.map(({ fate }) => fate));
  const isPlaced = unplaced.length === 0;
  const answer = answerFrom(
    {
      bad: when(crowded.length, () => words.tooSmall(here)),
      warn: [
        ...when(isPlaced && needsEveryNode, () => words.barely(here)),
        ...when(isPlaced && fates.includes('room'), () => words.noSpareRoom(here)),
        ...when(isPlaced && fates.includes('rules'), () => words.noOtherNode(here)),
        ...(atMaximum?.fits === false ? [words.atMaximum(amountText(atMaximum.requested))] : []),
        ...heaps.map(({ workload, flag }) => words.heap({ name: say.name(workload), flag: code(flag) })),
      ],
      unknown: [
        ...when(unplaced.length > crowded.length, () => words.undecided(say.about(unplaced))),
        ...when(isPlaced && survey.operated.length, () => words.playedFit(here)),
        ...when(withoutRequests.length, () => words.unsized(say.about(withoutRequests))),
      ],
    },
    words.fits(here),
  );
  const rest = [
    ...answer.rest,
    ...when(crowded.length, () => words.crowded(say.names(crowded))),
    words.requests({
      cpu: cpus(requested.cpuMillis),
      allCpu: cpus(available.cpuMillis),
      memory: gibs(requested.memoryBytes),
      allMemory: gibs(available.memoryBytes),
    }),
    ...when(operated.cpuMillis + operated.memoryBytes, () =>
      words.operated({ names: listOf(survey.operated), size: amountText(operated) }),
    ),
    ...chartAdviceOf(survey, withoutRequests, ['requests']),
  ];
  return { ...answer, rest };
}
