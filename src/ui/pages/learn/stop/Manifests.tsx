import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { splitKey } from '../../../../model/objects/keys.ts';
import { kindsWhere } from '../../../../model/objects/kinds.ts';
import { errorIn } from '../../../../model/text/common-mistakes.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { optionsOf } from '../../../kit/options.tsx';
import { ObjectEditor, replaceCommand } from '../../../lessons/tasks/ObjectEditor.tsx';
import { useSession } from '../../../session/context.ts';
import { useNow, useView } from '../../../session/selectors.ts';
import { selectObject } from '../../../session/view.ts';
import { TEXT } from './text.ts';
import styles from './tools.module.css';

const KINDS = [
  ...kindsWhere(({ hasRollouts }) => hasRollouts),
  'Job',
  'CronJob',
  'Service',
  'Ingress',
  'ConfigMap',
  'Secret',
  'PersistentVolumeClaim',
  'PersistentVolume',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
  'Role',
  'RoleBinding',
  'ValidatingWebhookConfiguration',
  'NetworkPolicy',
  'ResourceQuota',
  'Pod',
  'Node',
];
const BUILT_IN =
  /^\w+\/(kube-[\w-]+|local-path-storage|ingress-nginx)\/|^Service\/default\/kubernetes$|\/kube-root-ca\.crt$/;

interface ManifestsProps {
  readonly mark: string | undefined;
  onOpenTerminal(): void;
}

/** An editor for the objects of the broken app. It shows the one that is selected in the picture or in its list. */
export default function Manifests({ mark, onOpenTerminal }: ManifestsProps): ReactNode {
  const session = useSession();
  useNow(1000);
  const chosen = useView(({ selection }) => (selection?.type === 'object' ? selection.key : undefined));
  const printed = useStore(terminalsStore(session), ({ shown, typedAt }) =>
    shown && typedAt?.terminal === shown.id ? shown.text.slice(Math.max(0, typedAt.end - shown.from)) : '',
  );
  const keys = KINDS.flatMap((kind) => session.mirror.keysOfKind(kind)).filter((key) => !BUILT_IN.test(key));
  const shown = keys.find((key) => key === chosen) ?? keys[0];
  if (shown === undefined) return null;
  const output = printed
    .split(`${replaceCommand(shown)}\n`)[1]
    ?.replace(/\$ $/, '')
    .trim();
  return (
    <div className={styles.manifests}>
      <label>
        {TEXT.panels.object}
        <select value={shown} onChange={({ target }) => selectObject(session, target.value)}>
          {optionsOf(keys, (key) => `${splitKey(key).kind} ${splitKey(key).name}`)}
        </select>
      </label>
      <ObjectEditor key={shown} objectKey={shown} mark={mark} />
      {output && (
        <button
          type="button"
          className={styles.last}
          data-failed={errorIn(output) !== undefined}
          onClick={onOpenTerminal}
        >
          <samp>{errorIn(output) ?? output}</samp>
        </button>
      )}
    </div>
  );
}
