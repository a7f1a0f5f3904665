import type { Run } from '../laptop/program.ts';
import { at } from './describe/at.ts';
import { type Found, objectsFound, pathOf } from './found.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { dryRunOf, reporterOf } from './writing.ts';

/** `cordon` and `uncordon`. Source: staging/src/k8s.io/kubectl/pkg/cmd/drain/drain.go (RunCordonOrUncordon) */
export function* cordon(kubectl: Kubectl): Run {
  yield* closeNodes(kubectl, yield* nodesNamed(kubectl), kubectl.command === 'cordon');
  return 0;
}

export function* nodesNamed(kubectl: Kubectl): Run<readonly Found[]> {
  const { flags, args, command } = kubectl;
  if (args.length === 0 && !flags.has('selector')) throw kubectl.usage(`USAGE: ${command} NODE [flags]`);
  if (args.length > 0 && flags.has('selector'))
    throw kubectl.usage('error: cannot specify both a node name and a --selector option');
  const isPlain = args.every((arg) => !arg.includes('/'));
  const { list, failure } = yield* objectsFound(kubectl, isPlain ? ['nodes', ...args] : args);
  if (failure !== undefined) throw failure;
  return list;
}

/** Lets the scheduler put nothing more on nodes, or again. */
export function* closeNodes(kubectl: Kubectl, nodes: readonly Found[], isClosed: boolean): Run<void> {
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const done = isClosed ? 'cordoned' : 'uncordoned';
  for (const node of nodes) {
    const { object, name } = node;
    if (object.kind !== 'Node') {
      report(object, 'skipped');
      continue;
    }
    if (Boolean(at(object, 'spec.unschedulable')) === isClosed) {
      report(object, `already ${done}`);
      continue;
    }
    if (dryRun !== 'client') {
      const answer = yield* kubectl.ask({
        method: 'PATCH',
        path: pathOf(node),
        contentType: 'application/strategic-merge-patch+json',
        body: { spec: { unschedulable: isClosed || null } },
        ...(dryRun === 'server' && { query: { dryRun: 'All' } }),
      });
      if (answer.status >= 400) {
        const doing = isClosed ? 'cordon' : 'uncordon';
        kubectl.err(`error: unable to ${doing} node ${JSON.stringify(name)}: ${statusOf(answer).message}\n`);
        continue;
      }
    }
    report(object, done);
  }
}
