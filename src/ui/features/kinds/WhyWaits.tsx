import type { ReactNode } from 'react';
import { hasCondition } from '../../../model/api/conditions.ts';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { bytes, cpuMillis as millicores } from '../../../model/api/quantity.ts';
import { becauseOf } from '../../../model/machines/node-refusals.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { requestedOn, requestsOf } from '../../../model/pods/resource-requests.ts';
import type { NodeDecision, SchedulingDecision } from '../../../model/views/scheduler.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { explanationOf } from '../../../scene/health/finding-text.ts';
import { bytesText } from '../../kit/quantity.ts';
import { useSession } from '../../session/context.ts';
import { useFindingsOfPod } from '../../session/diagnosis/use-findings-of-pod.ts';
import { useAnswer } from '../../session/use-answer.ts';
import { useSecond } from '../../session/use-slow.ts';
import { Decision } from '../panel/Decision.tsx';
import { Facts, Folded, Lead, Note, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';

/** Why a pod does not run yet, or no more: for each node, or for the container that holds it up. */
export function WhyWaits({ pod }: { readonly pod: Pod }) {
  const { metadata, spec, status } = pod;
  const isOver = status?.phase === 'Succeeded' || metadata.deletionTimestamp !== undefined;
  const findings = useFindingsOfPod(isOver || hasCondition(pod, 'Ready') ? undefined : keyIn(pod)) ?? [];
  const causes = findings.map((finding) => <Lead key={finding.id}>{explanationOf(finding)}</Lead>);
  if (spec.nodeName === undefined) return <NoPlace pod={pod}>{causes}</NoPlace>;
  if (causes.length === 0) return null;
  return <Section title={status?.phase === 'Pending' ? TEXT.whyWaits : TEXT.whyNotReady}>{causes}</Section>;
}

/** More nodes are in the scheduler's own words only. */
const MOST_NODES = 8;

function NoPlace({ pod, children }: { readonly pod: Pod; readonly children: ReactNode }) {
  const { mirror } = useSession();
  // It may be tried again at any time.
  const now = useSecond();
  const { namespace = '', name = '' } = pod.metadata;
  const decision = useAnswer({ ask: 'schedulingDecision', namespace, pod: name }, now) as
    | SchedulingDecision
    | null
    | undefined;
  if (decision === undefined) return null;
  const nodes = decision?.nodes ?? [];
  return (
    <Section title={TEXT.whyWaits}>
      {children}
      {nodes.length === 0 ? (
        <Note>{TEXT.notTried}</Note>
      ) : (
        <Facts rows={nodes.slice(0, MOST_NODES).map((node) => [node.node, refusalOf(mirror, node, pod)])} />
      )}
      {nodes.length > MOST_NODES && <Note>{TEXT.moreNodes(nodes.length - MOST_NODES)}</Note>}
      {decision !== null && (
        <Folded title={TEXT.schedulerSays} isInner>
          {() => <Decision decision={decision} />}
        </Folded>
      )}
    </Section>
  );
}

/** What a node lacks, in a few words. */
function refusalOf(mirror: Mirror, { node, filter }: NodeDecision, pod: Pod): string {
  if (filter.ok) return TEXT.fits;
  const [reason = filter.plugin] = filter.reasons;
  const because = becauseOf(reason);
  if (because === 'taint' && isPlane(mirror, node)) return TEXT.notForApps;
  if (because !== 'cpu' && because !== 'memory') return because === undefined ? reason : TEXT.refusals[because];
  const asked = requestsOf(pod);
  const taken = requestedOn(node, mirror);
  const { cpu, memory } = mirror.object<Node>(`Node//${node}`)?.status?.allocatable ?? {};
  return because === 'cpu'
    ? TEXT.cpuShort((asked.cpuMillis + taken.cpuMillis) / 1000 - millicores(cpu) / 1000)
    : TEXT.short(bytesText(asked.memoryBytes + taken.memoryBytes - bytes(memory)));
}

const isPlane = (mirror: Mirror, name: string): boolean =>
  mirror
    .object<Node>(`Node//${name}`)
    ?.spec?.taints?.some(({ key }) => key === 'node-role.kubernetes.io/control-plane') === true;
