import { type ReactNode, useId, useState } from 'react';
import { type ImportChoice, type ImportPlan, isOfDump, RELEASE_NAME } from '../../../model/import/protocol.ts';
import { baseNameOf, folderOf } from '../../../own-app/shared/repository-files.ts';
import { TEXT } from '../../../own-app/wording/text.ts';
import { Button } from '../../kit/Button.tsx';
import { Field } from '../../kit/Field.tsx';
import parts from '../../kit/Form.module.css';
import styles from './Import.module.css';
import { Sources } from './Sources.tsx';
import { withSources } from './with-sources.ts';

export interface ChoiceProps {
  readonly plan: ImportPlan;
  readonly choice: ImportChoice;
  onChoice(choice: ImportChoice): void;
}

/** Of more chosen files than these, only the ends of the paths are shown. */
const MOST_IN_FULL = 6;

const NAMESPACE = /^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?$/;

/** What to deploy, with which values or components, and where. */
export function Choices({ plan, choice, onChoice }: ChoiceProps): ReactNode {
  const [set, setSet] = useState(choice.set?.[0] ?? '');
  const { sources = plan.chosen.sources, values = plan.chosen.values, components = [] } = choice;
  const variables = { ...plan.chosen.variables, ...choice.variables };
  const chosen = plan.sources.filter(({ path }) => sources.includes(path));
  const offered = (field: 'values' | 'components'): string[] => [...new Set(chosen.flatMap((one) => one[field] ?? []))];
  // The default source may depend on what can be built, and must not change with the other choices.
  const change = (changes: ImportChoice): void => onChoice({ ...choice, sources, ...changes });
  const choose = (paths: string[]): void => onChoice(withSources({ ...choice, sources }, paths, plan.sources));
  const changeSet = (text: string): void => {
    setSet(text);
    change({ set: text.trim() === '' ? [] : [text.trim()] });
  };
  const off = plan.expected.filter(({ enabledBy }) => enabledBy && !set.includes(enabledBy));
  const question = (plan.sources.length > 1 || sources[0] !== '-') && (
    <Sources sources={plan.sources} chosen={sources} onChosen={choose} />
  );
  if (isOfDump(plan)) return plan.sources.length > 1 && question;
  return (
    <>
      {question}
      {offered('values').length > 0 && (
        <Several
          label={TEXT.values}
          none={TEXT.ownValues}
          options={offered('values').map((path) => [path, path])}
          chosen={values}
          onChosen={(paths) => change({ values: paths })}
        />
      )}
      {offered('components').length > 0 && (
        <Several
          label={TEXT.components}
          none={TEXT.ownComponents}
          options={offered('components').map((path) => [path, baseNameOf(path)])}
          chosen={components}
          onChosen={(paths) => change({ components: paths })}
        />
      )}
      {chosen.some(({ kind }) => kind === 'chart') && (
        <Field
          name="set"
          label={TEXT.set}
          placeholder="replicaCount=2,ingress.enabled=true"
          value={set}
          onValue={changeSet}
        />
      )}
      {off.length > 0 && (
        <div className={styles.offers}>
          {off.map(({ name, enabledBy }) => (
            <Button
              key={name}
              small
              onClick={() => changeSet([set.trim(), `${enabledBy}=true`].filter(Boolean).join())}
            >
              {TEXT.expected.add(name)}
            </Button>
          ))}
        </div>
      )}
      <div className={styles.pair}>
        <Field
          name="namespace"
          label={TEXT.namespace}
          placeholder={plan.chosen.namespace}
          value={choice.namespace ?? plan.chosen.namespace}
          error={NAMESPACE.test(choice.namespace ?? '') ? undefined : TEXT.badNamespace}
          hint={plan.namespaces.some((one) => one !== plan.chosen.namespace) ? TEXT.namespaceHint : undefined}
          onValue={(namespace) => change({ namespace: namespace.trim() })}
        />
        {plan.chosen.release && (
          <Field
            name="release"
            label={TEXT.release}
            placeholder={plan.chosen.release}
            value={choice.release ?? plan.chosen.release}
            error={!choice.release || RELEASE_NAME.test(choice.release) ? undefined : TEXT.badRelease}
            onValue={(release) => change({ release: release.trim() })}
          />
        )}
      </div>
      {Object.entries(variables).map(([name, value]) => (
        <Field
          key={name}
          name={name}
          label={`$${name}`}
          value={value}
          onValue={(text) => change({ variables: { ...choice.variables, [name]: text } })}
        />
      ))}
    </>
  );
}

interface SeveralProps {
  readonly label: string;
  /** The option for choosing nothing. */
  readonly none: string;
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly chosen: readonly string[];
  onChosen(values: string[]): void;
}

/** A list for the first choice, which replaces them all, and a button that adds one more. */
function Several({ label, none, options, chosen, onChosen }: SeveralProps): ReactNode {
  const id = useId();
  const [first = '', ...rest] = chosen;
  const all = new Map(options);
  // Many are told apart by what follows the folder that they share.
  const shared = `${folderOf(first)}/`;
  const shortOf = (path: string): string => (path.startsWith(shared) ? path.slice(shared.length) : path);
  const optionsOf = (without: readonly string[]): ReactNode =>
    options
      .filter(([value]) => !without.includes(value))
      .map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ));
  return (
    <div className={parts.field}>
      <label htmlFor={id}>{label}</label>
      <div className={styles.several}>
        <select
          id={id}
          className={parts.input}
          value={first}
          onChange={({ target: { value } }) => onChosen(value === '' ? [] : [value])}
        >
          <option value="">{none}</option>
          {optionsOf([])}
        </select>
        {first !== '' && all.size > chosen.length && (
          <select
            className={`${parts.input} ${styles.add}`}
            aria-label={TEXT.addTo(label)}
            value=""
            onChange={({ target: { value } }) => onChosen([...chosen, value])}
          >
            <option value="" hidden>
              {TEXT.add}
            </option>
            {optionsOf(chosen)}
          </select>
        )}
        {rest.length > 0 && (
          <ul className={styles.chips}>
            {rest.map((value) => (
              <li key={value}>
                <span title={all.get(value)}>{rest.length > MOST_IN_FULL ? shortOf(value) : all.get(value)}</span>
                <Button
                  small
                  look="plain"
                  icon="close"
                  label={TEXT.remove(value)}
                  onClick={() => onChosen(chosen.filter((one) => one !== value))}
                />
              </li>
            ))}
          </ul>
        )}
      </div>
    </div>
  );
}
