import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { entryOf, mainUsers } from '../../../model/traffic/requests.ts';
import { optionsOf } from '../../kit/options.tsx';
import panel from '../../kit/Panel.module.css';
import { ToolHeader } from '../../kit/ToolHeader.tsx';
import { useCloud } from '../../session/cloud.ts';
import { useSession } from '../../session/context.ts';
import { useKeysOfKind, useMachine, useMirror, useView } from '../../session/selectors.ts';
import { selectedNode } from '../../session/view.ts';
import { ByService } from './ByService.tsx';
import { Difference, LastSync } from './Changes.tsx';
import { found, Lines } from './Lines.tsx';
import { rulesStore } from './store.ts';
import { TEXT } from './text.ts';
import { useCounts, useRules } from './use-rules.ts';

/** The node that a selected thing lives on, if its rules are what one would want to see. */
function nodeOf(selection: Selection | null): string | undefined {
  if (selection?.type !== 'component') return selectedNode(selection);
  return ['kube-proxy', 'kindnet', 'machine', 'kubelet'].includes(componentOf(selection.address))
    ? hostOf(selection.address)
    : undefined;
}

type How = keyof typeof TEXT.views;

/** The first of the wanted ones that this cluster has, or else a worker. */
const chooseNode = (nodes: readonly string[], ...wanted: (string | undefined)[]): string | undefined =>
  wanted.find((name) => name !== undefined && nodes.includes(name)) ??
  nodes.find((name) => !name.includes('control-plane')) ??
  nodes[0];

/** Packet filter rules and routes of one node. */
export default function Rules(): ReactNode {
  const session = useSession();
  const { mirror } = session;
  const nodes = useKeysOfKind('Node').map((key) => key.slice('Node//'.length));
  const selected = useView((state) => nodeOf(state.selection));
  const store = rulesStore(session);
  const { chosen, how, find } = useStore(store);
  const [compared, setCompared] = useState<string>();
  // The counters move where the requests come in.
  const entry = useMirror('users', () => entryOf(mirror, mainUsers(mirror.users)));
  const living = useMirror('frame', () =>
    chooseNode(
      nodes.filter((name) => mirror.machine(name)?.powered),
      entry,
    ),
  );
  const node = chooseNode(nodes, chosen, selected, living);
  const others = nodes.filter((name) => name !== node);
  const other = chooseNode(others, compared);
  return (
    <div className={panel.panel}>
      <ToolHeader needs={420}>
        <form className={panel.filters} onSubmit={(event) => event.preventDefault()}>
          <NodeSelect label={TEXT.node} nodes={nodes} node={node} onNode={(name) => store.setState({ chosen: name })} />
          <select
            aria-label={TEXT.view}
            value={how}
            onChange={(event) => store.setState({ how: event.target.value as How })}
          >
            {Object.entries(TEXT.views).map(([value, name]) => (
              <option key={value} value={value}>
                {name}
              </option>
            ))}
          </select>
          {how === 'difference' && (
            <NodeSelect label={TEXT.otherNode} nodes={others} node={other} onNode={setCompared} />
          )}
          <input
            type="search"
            aria-label={TEXT.find}
            placeholder={TEXT.findHint}
            value={find}
            onChange={(event) => store.setState({ find: event.target.value })}
          />
        </form>
      </ToolHeader>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard. */}
      <section className={panel.scroll} tabIndex={0} aria-label={TEXT.views[how]}>
        {node === undefined ? (
          <p className={panel.none}>{TEXT.noNodes}</p>
        ) : (
          <OfNode key={node} node={node} other={other} how={how} find={find} />
        )}
      </section>
    </div>
  );
}

interface NodeSelectProps {
  readonly label: string;
  readonly nodes: readonly string[];
  readonly node: string | undefined;
  onNode(name: string): void;
}

function NodeSelect({ label, nodes, node, onNode }: NodeSelectProps): ReactNode {
  if (node === undefined) return null;
  return (
    <select aria-label={label} value={node} onChange={(event) => onNode(event.target.value)}>
      {optionsOf(nodes)}
    </select>
  );
}

interface OfNodeProps {
  readonly node: string;
  readonly other: string | undefined;
  readonly how: How;
  readonly find: string;
}

function OfNode({ node, other, how, find }: OfNodeProps): ReactNode {
  const machine = useMachine(node);
  const rules = useRules(node);
  const counts = useCounts(node);
  const hasCloud = useCloud() !== undefined;
  const say = (text: string): ReactNode => <p className={panel.none}>{text}</p>;
  if (machine?.powered === false) return say(TEXT.powerOff);
  if (rules === undefined) return null;
  if (rules === null) return say(TEXT.noMachine);
  switch (how) {
    case 'service':
      return rules.ports.length === 0 ? say(TEXT.none) : <ByService ports={rules.ports} counts={counts} find={find} />;
    case 'text': {
      const lines = found(rules.text.trimEnd().split('\n'), find);
      return (
        <>
          {say(lines.length === 0 ? TEXT.noMatch : TEXT.printed[rules.mode])}
          <Lines lines={lines} counts={rules.mode === 'iptables' ? counts : undefined} />
        </>
      );
    }
    case 'sync':
      return <LastSync node={node} find={find} />;
    case 'difference':
      return other === undefined ? (
        say(TEXT.noOther)
      ) : (
        <Difference node={node} rules={rules} other={other} find={find} />
      );
    case 'routes':
      return (
        <>
          {say(hasCloud ? TEXT.cloudRoutes : rules.routes.length === 0 ? TEXT.noRoutes : TEXT.routesIntro)}
          <Lines lines={found(rules.routes, find)} />
        </>
      );
  }
}
