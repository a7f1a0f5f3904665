import {
  FAULT_KINDS,
  lastTypedWriteAt,
  outlineOf,
  outputOfRead,
  ranLinesIn,
  type SimulatedCluster,
} from '../engine/cluster.ts';
import { part } from '../engine/kernel/parts.ts';
import type { Query, QueryAnswers } from '../model/channel/query.ts';
import { isRunForChange, summaryOf } from '../model/protocol/ran-line.ts';
import type { Beat } from '../model/protocol/story.ts';
import type { Run } from '../model/runs/run.ts';
import { tryApply } from './try-apply.ts';

/** What the cluster has to say; `run` is asked for only when the question is about it. */
export function answerOf(
  query: Exclude<Query, { ask: 'acts' | 'call' | 'ownRun' | 'resumePoint' | 'runUpToHere' }>,
  cluster: SimulatedCluster,
  run: (isQuick?: boolean, sight?: object) => Run,
  heldBack?: Beat['heldBack'],
): QueryAnswers[keyof QueryAnswers] {
  switch (query.ask) {
    case 'why':
      return cluster.why(query.target);
    case 'effects':
      return cluster.effects(query.target);
    case 'trace':
      return cluster.trace(query.target) ?? null;
    case 'message':
      return cluster.message(query.id) ?? null;
    case 'diagnosis':
      return {
        // A pod's details read the cluster as it is.
        ...cluster.diagnosis(query, query.pod === undefined ? heldBack : undefined),
        typedWriteAt: lastTypedWriteAt(cluster.kernel),
      };
    case 'schedulingDecision':
      return cluster.schedulingDecision(query.namespace, query.pod) ?? null;
    case 'rules':
      return cluster.rules(query.node) ?? null;
    case 'nodeDetails':
      return cluster.nodeDetails(query.node) ?? null;
    case 'serviceRules':
      return cluster.serviceRules(query.node, query.service);
    case 'podDetails':
      return cluster.podDetails(query.pod, query.node) ?? null;
    case 'ruleCounts':
      return cluster.ruleCounts(query.node);
    case 'request':
      return part('queries').requestPath(cluster.kernel, query.messages) ?? null;
    case 'controller':
      return part('queries').controllerLoop(cluster.kernel, query.address, query.name, query.about) ?? null;
    case 'events':
      return cluster.eventsOf(query.ref);
    case 'assumptions':
      return cluster.assumptions(query.namespace, query.pod, query.container);
    case 'logs':
      return cluster.logs(query.namespace, query.pod, query.container);
    case 'follow':
      return cluster.follow(query.id ?? query.like) ?? null;
    case 'terminal': {
      const last = ranLinesIn(cluster.kernel, query.id).at(-1);
      const changeAt = last && isRunForChange(last) ? last.outputFrom : undefined;
      return { ...cluster.terminal(query.id, query.since), summary: last && summaryOf(last), changeAt };
    }
    case 'commandHistory':
      return cluster.commandHistory(query.id);
    case 'succeededCommands':
      return query.terminals
        .flatMap((id) => ranLinesIn(cluster.kernel, id).flatMap(({ commands }) => commands))
        .filter(({ status }) => status === 0)
        .sort((one, other) => one.at - other.at)
        .map(({ argv }) => argv.join(' '));
    case 'browserRequest':
      return cluster.browserRequest() ?? null;
    case 'laptop':
      return cluster.laptop();
    case 'laptopFile':
      return cluster.laptopFile(query.path) ?? null;
    case 'editedFiles':
      return query.paths.map((path) => cluster.editedFile(path));
    case 'findingLines':
      return cluster.findingLines(query);
    case 'outputOfRead':
      return outputOfRead(cluster, query.id, query.text, query.size) ?? null;
    case 'completions':
      return cluster.completions(query.id, query.line);
    case 'outline':
      return outlineOf(query.text);
    case 'preview':
      return cluster.fork().apply(query.text);
    case 'tryApply':
      return tryApply(cluster, query.text);
    case 'openapi':
      return Object(cluster.fork().request({ method: 'GET', path: '/openapi/v2' }).body).definitions ?? null;
    case 'picture':
      return cluster.forPicture(query);
    case 'faultKinds':
      return FAULT_KINDS;
    case 'run':
      return run(query.isQuick, query.sight);
    case 'digest':
      return cluster.digest();
  }
}
