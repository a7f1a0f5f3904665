import type { RunningComponent } from '../../../model/cluster.ts';
import { verdictOnNode } from '../../../scene/kit/node-verdicts.ts';
import type { NodeVerdict } from '../../../words/cloud-facts.ts';
import { say } from '../../../words/index.ts';
import { useProcess } from '../../session/processes.ts';
import { useNow } from '../../session/selectors.ts';
import { Note, ObjectLink, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';

const MINUTE_MS = 60_000;

/** In a node's panel: why Cluster Autoscaler keeps the node, or when it removes it. */
export function AutoscalingOfNode({ name }: { readonly name: string }) {
  const verdict = verdictOnNode(useProcess('cluster-autoscaler'), name);
  if (verdict === undefined) return null;
  return (
    <Section title={TEXT.nodeAutoscaling.title}>
      <Verdict of={verdict} />
    </Section>
  );
}

/** In the autoscaler's own panel: the same for all of its nodes. */
export function AutoscaledNodes({ process }: { readonly process: RunningComponent<'cluster-autoscaler'> }) {
  return Object.entries(process.view.controllers[0]?.verdicts ?? {}).map(([name, verdict]) => (
    <Section key={name} title={name}>
      <Verdict of={verdict} />
    </Section>
  ));
}

function Verdict({ of: verdict }: { readonly of: NodeVerdict }) {
  const now = useNow(10_000);
  const { because, dueAt, pod } = verdict;
  const words = TEXT.nodeAutoscaling;
  const stays = because !== 'unneeded' && because !== 'leaving';
  return (
    <>
      <Note icon="info">
        {stays && `${words.stays} `}
        {say({ ...verdict, say: 'node-verdict' })}
        {dueAt !== undefined && ` ${words.goesIn(Math.max(1, Math.round((dueAt - now) / MINUTE_MS)))}`}
      </Note>
      {pod !== undefined && <ObjectLink of={`Pod/${pod}`} />}
    </>
  );
}
