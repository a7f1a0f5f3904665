import { useState } from 'react';
import { splitKey } from '../../../../model/keys.ts';
import { kindsWhere } from '../../../../model/kinds.ts';
import { Yaml } from '../../../features/inspector/YamlView.tsx';
import { Button } from '../../../kit/Button.tsx';
import { useSession } from '../../../session/context.ts';
import { useNow } from '../../../session/selectors.ts';
import { commandFor } from './commands.ts';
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

/** The objects of the broken app as they are now, each with the command that edits it. */
export function Manifests({ onRun }: { onRun(line: string): void }) {
  const { mirror } = useSession();
  useNow(1000);
  const [chosen, setChosen] = useState<string>();
  const keys = KINDS.flatMap((kind) => mirror.keysOfKind(kind)).filter((key) => !BUILT_IN.test(key));
  const shown = keys.find((key) => key === chosen) ?? keys[0];
  if (shown === undefined) return null;
  const edit = commandFor('edit', shown);
  return (
    <div className={styles.manifests}>
      <header>
        <select aria-label={TEXT.panels.object} value={shown} onChange={({ target }) => setChosen(target.value)}>
          {keys.map((key) => (
            <option key={key} value={key}>{`${splitKey(key).kind} ${splitKey(key).name}`}</option>
          ))}
        </select>
        <Button small look="primary" onClick={() => onRun(edit)}>
          {edit}
        </Button>
      </header>
      <Yaml objectKey={shown} />
    </div>
  );
}
