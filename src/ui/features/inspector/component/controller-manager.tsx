import type { ComponentView } from '../../../../model/cluster.ts';
import { select } from '../../../session/view.ts';
import { whenText } from '../numbers.ts';
import { Note, Section } from '../parts.tsx';
import { TEXT } from '../text.ts';
import styles from './component.module.css';
import { aboutController } from './controllers.ts';

export interface ControllerFields {
  readonly name: string;
  readonly queued?: number;
  readonly working?: readonly string[];
  readonly failing?: number;
  readonly syncs?: number;
  readonly lastSync?: { readonly key: string; readonly at: number; readonly asked: number } | null;
}

export interface ManagerFields {
  readonly leading: boolean;
  readonly controllers: readonly ControllerFields[];
}

export function ControllerManager({ process }: { readonly process: ComponentView }) {
  const { leading, controllers = [] } = process.view as Partial<ManagerFields>;
  return (
    <Section title={TEXT.controllers}>
      {leading === false && <Note icon="pause">{TEXT.notLeading}</Note>}
      {controllers.length === 0 ? (
        <Note>{TEXT.noInternals}</Note>
      ) : (
        <table className={styles.controllers} aria-label={TEXT.controllers}>
          <thead>
            <tr>
              <th scope="col">{TEXT.controller}</th>
              <th scope="col">{TEXT.queued}</th>
              <th scope="col">{TEXT.failing}</th>
              <th scope="col">{TEXT.syncs}</th>
            </tr>
          </thead>
          {controllers.map((controller) => (
            <Controller key={controller.name} controller={controller} address={process.address} />
          ))}
        </table>
      )}
    </Section>
  );
}

function Controller({ controller, address }: { readonly controller: ControllerFields; readonly address: string }) {
  const { name, queued = 0, working = [], failing = 0, syncs = 0, lastSync } = controller;
  const doing = working[0];
  return (
    <tbody>
      <tr>
        <th scope="row">
          <button
            type="button"
            className={styles.open}
            onClick={() => select({ type: 'component', address, actor: name })}
          >
            {aboutController(name).name}
          </button>
        </th>
        <td className={queued > 0 ? styles.some : undefined}>{queued}</td>
        <td className={failing > 0 ? styles.some : undefined}>{failing}</td>
        <td>{syncs}</td>
      </tr>
      <tr>
        {/* Always there, so that the table does not jump when a controller begins to work. */}
        <td colSpan={4} className={styles.doing}>
          {doing !== undefined ? (
            <>
              {TEXT.workingOn} <code>{doing}</code>
            </>
          ) : lastSync ? (
            <>
              {TEXT.lastSync} {whenText(lastSync.at, TEXT.beforeStart)} <code>{lastSync.key}</code>:{' '}
              {TEXT.asked(lastSync.asked)}
            </>
          ) : (
            '–'
          )}
        </td>
      </tr>
    </tbody>
  );
}
