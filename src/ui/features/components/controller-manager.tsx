import type { RunningComponent } from '../../../model/cluster.ts';
import type { ControllerView } from '../../../model/views/controller-manager.ts';
import { aboutController } from '../../../scene/kit/about-controller.ts';
import { useSession } from '../../session/context.ts';
import { select } from '../../session/view.ts';
import { whenText } from '../panel/numbers.ts';
import { Note, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import styles from './component.module.css';

export function ControllerManager({
  process,
}: {
  readonly process: RunningComponent<'controller-manager' | 'cloud-controller-manager'>;
}) {
  const { leading, controllers } = process.view;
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

function Controller({ controller, address }: { readonly controller: ControllerView; readonly address: string }) {
  const session = useSession();
  const { name, queued = 0, working = [], failing = 0, syncs = 0, lastSync } = controller;
  const doing = working[0];
  return (
    <tbody>
      <tr>
        <th scope="row">
          <button
            type="button"
            className={styles.open}
            onClick={() => select(session, { type: 'component', address, actor: name })}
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
