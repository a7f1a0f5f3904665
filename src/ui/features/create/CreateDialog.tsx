import { type FormEvent, type ReactNode, useState } from 'react';
import type { Mirror } from '../../../mirror/mirror.ts';
import type { Deployment } from '../../../model/api/generated/types.ts';
import { isSystemKey, keyOf } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { objectsOf } from '../../../model/protocol/cluster-state.ts';
import { Button } from '../../kit/Button.tsx';
import { Copyable } from '../../kit/Copyable.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { Choice, Field } from '../../kit/Field.tsx';
import parts from '../../kit/Form.module.css';
import { Tabs } from '../../kit/Tabs.tsx';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { showOutcome } from '../editor/editor-store.ts';
import { openText } from '../editor/files.ts';
import { EXAMPLES } from '../examples/index.ts';
import styles from './CreateDialog.module.css';
import {
  type Backend,
  type CreateForm,
  databaseManifest,
  deploymentManifest,
  errorsIn,
  type ServiceType,
  serviceManifest,
} from './manifests.ts';
import { TEXT } from './text.ts';
import { freeName } from './things.ts';

type What = keyof typeof TEXT.choices;

const TABS = Object.entries(TEXT.choices).map(([id, label]) => ({ id: id as What, label }));

const FIELDS: Readonly<Record<What, readonly Exclude<keyof CreateForm, 'type'>[]>> = {
  deployment: ['name', 'image', 'replicas', 'port'],
  service: ['port'],
  database: ['name', 'replicas'],
  example: [],
};

/** Each step of each example is one choice. */
const SAMPLES = EXAMPLES.flatMap(({ id, title, description, steps }) =>
  steps.map(({ label, text }, i) => ({
    description,
    text,
    file: i === 0 ? id : `${id}-${i + 1}`,
    label: label ? `${title}: ${label}` : title,
  })),
);

/** Makes a manifest from a few fields, shows it with the command that applies it, and applies it. */
export default function CreateDialog(): ReactNode {
  const session = useSession();
  const { mirror } = session;
  const [what, setWhat] = useState<What>('deployment');
  const [initial] = useState<CreateForm>({
    name: freeName(mirror, 'hello', WORKLOAD_KINDS),
    image: 'nginx:1.27',
    replicas: '3',
    port: '80',
    type: 'NodePort',
  });
  const [typed, setTyped] = useState(initial);
  const [backends] = useState(() => backendsIn(mirror));
  const [backendAt, setBackendAt] = useState(0);
  const [sampleAt, setSampleAt] = useState(0);
  const backend = backends[backendAt];
  const sample = SAMPLES[sampleAt];
  // A field that this choice does not show has no say in it.
  const form: CreateForm = {
    ...initial,
    type: typed.type,
    ...Object.fromEntries(FIELDS[what].map((name) => [name, typed[name].trim()])),
  };
  const errors = errorsIn(form);
  const [manifest, file] = {
    deployment: () => [deploymentManifest(form), form.name],
    service: () => [backend && serviceManifest(form, backend), `${backend?.name}-service`],
    database: () => [databaseManifest(form), form.name],
    example: () => [sample?.text, sample?.file],
  }[what]();
  const text = Object.keys(errors).length === 0 ? manifest : undefined;
  const [kind, name, namespace] =
    what === 'service' ? ['Service', backend?.name, backend?.namespace] : ['Deployment', form.name, 'default'];
  const exists = what !== 'example' && name !== undefined && mirror.object(keyOf(kind, namespace, name)) !== undefined;
  const close = (): void => session.view.setState({ dialog: null });
  const finish = (how: (session: Session, text: string, title: string) => unknown): void => {
    if (text === undefined) return;
    close();
    how(session, text, `${file}.yaml`);
  };
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    finish(apply);
  };
  return (
    <Dialog title={TEXT.title} closeLabel={TEXT.close} onClose={close}>
      <Tabs label={TEXT.what} tabs={TABS} selected={what} onSelect={(id) => setWhat(id)}>
        <form noValidate onSubmit={onSubmit} className={`${parts.form} ${styles.form}`}>
          <p>{what === 'example' ? sample?.description : TEXT.about[what]}</p>
          {what === 'example' && (
            <Choice
              label={TEXT.example}
              options={SAMPLES.map(({ label }) => label)}
              chosen={sampleAt}
              onChoose={setSampleAt}
            />
          )}
          {what === 'service' && backend === undefined && <p className={parts.error}>{TEXT.noWorkload}</p>}
          {what === 'service' && backend !== undefined && (
            <>
              <Choice
                label={TEXT.workload}
                options={backends.map(({ name, namespace }) =>
                  namespace === 'default' ? name : `${namespace}/${name}`,
                )}
                chosen={backendAt}
                onChoose={setBackendAt}
              />
              <Choice
                label={TEXT.type}
                options={Object.values(TEXT.types)}
                chosen={Object.keys(TEXT.types).indexOf(typed.type)}
                onChoose={(at) => setTyped({ ...typed, type: Object.keys(TEXT.types)[at] as ServiceType })}
              />
            </>
          )}
          {FIELDS[what].map((field) => (
            <Field
              key={field}
              name={field}
              label={TEXT[field]}
              value={typed[field]}
              error={errors[field]}
              onValue={(value) => setTyped({ ...typed, [field]: value })}
            />
          ))}
          {exists && <p className={parts.note}>{TEXT.exists(kind, name)}</p>}
          <textarea className={styles.manifest} aria-label={TEXT.manifest} readOnly wrap="off" value={text ?? ''} />
          {text !== undefined && <Copyable text={`kubectl apply -f ${file}.yaml`} label={TEXT.copy} />}
          <div className={parts.buttons}>
            <Button disabled={text === undefined} onClick={() => finish(openText)}>
              {TEXT.edit}
            </Button>
            <Button type="submit" look="primary" disabled={text === undefined}>
              {TEXT.apply}
            </Button>
          </div>
        </form>
      </Tabs>
    </Dialog>
  );
}

/** What the API server refuses opens in the editor, with the reason beside its line. */
async function apply(session: Session, text: string, title: string): Promise<void> {
  const outcome = await session.source.input({ act: 'apply', text, title });
  if (outcome.error === undefined && !outcome.results?.some(({ verb }) => verb === 'failed')) return;
  openText(session, text, title);
  showOutcome(session, outcome);
}

/** The workloads for which a Service can be made; those that have none of their name come first. */
function backendsIn(mirror: Mirror): Backend[] {
  const keys = ['Deployment', 'StatefulSet', 'DaemonSet'].flatMap((kind) => mirror.keysOfKind(kind));
  const hasService = ({ name, namespace }: Backend): number =>
    Number(mirror.object(keyOf('Service', namespace, name)) !== undefined);
  return objectsOf<Deployment>(
    mirror,
    keys.filter((key) => !isSystemKey(key)),
  )
    .map(({ metadata: { name, namespace = 'default' }, spec: { selector, template } }) => ({
      name,
      namespace,
      selector: selector.matchLabels ?? template.metadata?.labels ?? {},
      targetPort: template.spec?.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort,
    }))
    .sort((one, other) => hasService(one) - hasService(other));
}
