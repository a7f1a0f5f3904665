import type { Job, Pod } from '../../../../model/api/generated/types.ts';
import { jobStatusWord } from '../../../../model/api/workload-status.ts';
import { podState } from '../../../../model/pods/pod-status.ts';
import { type Column, Table } from '../../../kit/Table.tsx';
import { useObject } from '../../../session/selectors.ts';
import { Note, ObjectLink, Section } from '../../panel/parts.tsx';
import { TEXT } from '../../panel/text.ts';
import { WORDS } from './text.ts';

export const MOST_ROWS = 20;

interface MadeProps {
  readonly kind: 'pod' | 'job';
  readonly keys: readonly string[];
  readonly total?: number;
  /** Pods of another revision than this are called old. */
  readonly revision?: string;
  readonly more?: readonly Column<string>[];
}

/** The pods or Jobs of a workload, each with its status. */
export function Made({ kind, keys, total = keys.length, revision, more = [] }: MadeProps) {
  const columns: Column<string>[] = [
    { id: 'name', label: WORDS[kind], cell: (key) => <ObjectLink of={key} /> },
    { id: 'status', label: TEXT.status, cell: (key) => <Status of={key} revision={revision} /> },
    ...more,
  ];
  return (
    <Section title={WORDS[`${kind}s`]}>
      <Table
        label={WORDS[`${kind}s`]}
        columns={columns}
        rows={keys.slice(0, MOST_ROWS)}
        rowKey={String}
        empty={TEXT.none}
      />
      {total > MOST_ROWS && <Note>{TEXT.more(total - MOST_ROWS)}</Note>}
    </Section>
  );
}

/** Whether a pod was made from another revision than the one given, if one is. */
export const isOld = ({ metadata }: Pod, revision: string | undefined): boolean =>
  revision !== undefined && metadata.labels?.['controller-revision-hash'] !== revision;

function Status({ of, revision }: { readonly of: string; readonly revision: string | undefined }) {
  const object = useObject<Pod | Job>(of);
  if (object === undefined) return WORDS.unmade;
  if (object.kind === 'Job') return jobStatusWord(object);
  const { text } = podState(object);
  return isOld(object, revision) ? WORDS.old(text) : text;
}
