import type { ReactNode } from 'react';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { CleanedDump } from '../../../model/dump/clean.ts';
import { keyIn } from '../../../model/keys.ts';
import { Button } from '../../kit/Button.tsx';
import { createCluster } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { useMirror } from '../../session/selectors.ts';
import { saveRun } from '../runs/runs.ts';
import styles from './Dump.module.css';
import { clusterOf, MOST_NODES } from './nodes.ts';
import { TEXT } from './text.ts';

const WHOLE_APP = 'kubectl get all,configmaps,secrets,serviceaccounts,pvc,ingresses -o yaml';

export function DumpOffer({ clean }: { clean(): void }): ReactNode {
  return (
    <section aria-label={TEXT.title} className={styles.dump}>
      <h3>{TEXT.title}</h3>
      <Button small look="primary" onClick={clean}>
        {TEXT.clean}
      </Button>
      <p>{TEXT.offer}</p>
    </section>
  );
}

/** Says what was left out of a dump, and what it lacks. */
export function DumpReport({ dump }: { readonly dump: CleanedDump }): ReactNode {
  const { kept, leftOut, fields, added, missing } = dump;
  const nodes = leftOut.get('nodes');
  return (
    <section aria-label={TEXT.title} className={styles.dump}>
      <h3 role="status">{TEXT.kept(kept)}</h3>
      {nodes !== undefined && <Nodes nodes={nodes} />}
      <Names title={TEXT.missing(missing.length)} names={missing}>
        {TEXT.missingNote} <code>{WHOLE_APP}</code>
      </Names>
      <Names title={TEXT.added(added.length)} names={added} />
      {fields.includes('storageClassName') && <p>{TEXT.defaultClass}</p>}
      <div>
        <h4>{TEXT.leftOut}</h4>
        {[...leftOut].map(([why, objects]) => (
          <Names key={why} title={TEXT.why[why](objects.length)} names={objects.map(keyIn)} />
        ))}
        <Names title={TEXT.fields(fields.length)} names={fields} />
      </div>
    </section>
  );
}

interface NamesProps {
  readonly title: string;
  readonly names: readonly string[];
  readonly children?: ReactNode;
}

function Names({ title, names, children }: NamesProps): ReactNode {
  if (names.length === 0) return null;
  return (
    <details>
      <summary>{title}</summary>
      <ul>
        {[...new Set(names)].map((name) => (
          <li key={name}>{name.replace('//', '/')}</li>
        ))}
      </ul>
      {children}
    </details>
  );
}

function Nodes({ nodes }: { readonly nodes: readonly KubernetesObject[] }): ReactNode {
  const session = useSession();
  const { options, skipped } = clusterOf(nodes);
  const present = useMirror('kind:Node', () => session.mirror.keysOfKind('Node'));
  const { machines } = options;
  const isInUse = present.length === machines.length && machines.every(({ name }) => present.includes(`Node//${name}`));
  const start = (): void =>
    createCluster(session, options, { playing: true, speed: session.playback.getState().speed });
  return (
    <>
      {machines.length > 0 && <p>{isInUse ? TEXT.hasNodes : TEXT.nodes(machines.length)}</p>}
      {skipped > 0 && <p>{TEXT.skippedNodes(skipped, MOST_NODES)}</p>}
      {machines.length > 0 && !isInUse && (
        <div className={styles.buttons}>
          <Button small onClick={start}>
            {TEXT.useNodes}
          </Button>
          <Button small look="plain" onClick={() => void saveRun(session)}>
            {TEXT.saveRun}
          </Button>
        </div>
      )}
    </>
  );
}
