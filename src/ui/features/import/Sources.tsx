import { type ReactNode, useState } from 'react';
import type { Source } from '../../../model/import/protocol.ts';
import { TEXT } from '../../../own-app/wording/text.ts';
import { Field } from '../../kit/Field.tsx';
import styles from './Import.module.css';

interface SourcesProps {
  readonly sources: readonly Source[];
  readonly chosen: readonly string[];
  onChosen(paths: string[]): void;
}

/** Of more sources than these, only the first are listed, and a search finds the others. */
const MOST_LISTED = 12;

/** Asks which of a repository's sources are to be deployed. */
export function Sources({ sources, chosen, onChosen }: SourcesProps): ReactNode {
  const [search, setSearch] = useState('');
  // These stay at the top, also when they are unticked.
  const [suggested] = useState(chosen);
  const words = search.toLowerCase().match(/\S+/g);
  const found = sources.filter(({ path }) => words?.every((word) => path.toLowerCase().includes(word)));
  const isLong = sources.length > MOST_LISTED;
  const isSuggested = ({ path }: Source): boolean => suggested.includes(path);
  const usual = sources.filter((one, i) => i < MOST_LISTED || isSuggested(one));
  const offered = words ? found.slice(0, MOST_LISTED) : usual;
  const listed = sources
    .filter((one) => offered.includes(one) || chosen.includes(one.path))
    .sort((a, b) => Number(isSuggested(b)) - Number(isSuggested(a)));
  const toggle = ({ path, kind }: Source): void => {
    // A dump is a cluster of its own.
    const staying = chosen.filter(
      (other) => kind !== 'cluster' && sources.find((one) => one.path === other)?.kind !== 'cluster',
    );
    onChosen(chosen.includes(path) ? chosen.filter((other) => other !== path) : [...staying, path]);
  };
  return (
    <fieldset className={styles.sources} onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}>
      <legend>{TEXT.whichSources(sources.length)}</legend>
      <div className={styles.list}>
        {listed.map((one) => (
          <label key={one.path} className={styles.source}>
            <input type="checkbox" value={one.path} checked={chosen.includes(one.path)} onChange={() => toggle(one)} />
            <span>{one.path === '-' ? TEXT.named : one.path === '.' ? TEXT.top : one.path}</span>
            <small>{one.isIncluded && !chosen.includes(one.path) ? TEXT.included : detailsOf(one)}</small>
          </label>
        ))}
      </div>
      {isLong && (
        <Field
          name="search"
          label={TEXT.search}
          placeholder={TEXT.searchAmong(sources.length)}
          value={search}
          hint={words ? TEXT.found(found.length) : undefined}
          onValue={setSearch}
        />
      )}
    </fieldset>
  );
}

/** The workloads of a chart or a dump are not known before it is chosen. */
function detailsOf({ kind, workloads, jobs = 0, isDeclared }: Source): string {
  const name = TEXT.kinds[isDeclared ? 'declared' : kind];
  return kind === 'chart' || kind === 'cluster' ? name : `${name}, ${TEXT.workloads(workloads - jobs, jobs)}`;
}
