import { type FormEvent, useRef, useState } from 'react';
import { isLarge as isLargeCluster, MOST_PODS, MOST_WORKERS, speedFor } from '../../../../model/runs/sizes.ts';
import { Button } from '../../../kit/Button.tsx';
import { Dialog } from '../../../kit/Dialog.tsx';
import { Choice, Field } from '../../../kit/Field.tsx';
import parts from '../../../kit/Form.module.css';
import { StorageWarning } from '../../../kit/failures/StorageWarning.tsx';
import { createCluster } from '../../../session/cluster.ts';
import { lastForm, type NewClusterForm } from '../../../session/cluster-form.ts';
import { useSession } from '../../../session/context.ts';
import type { Session } from '../../../session/session.ts';
import { openView } from '../../../session/view.ts';
import { type FormErrors, readForm, SIZES } from './new-cluster-form.ts';
import { TEXT } from './new-cluster-text.ts';
import { VersionChoice } from './VersionChoice.tsx';

const close = (session: Session): void => session.view.setState({ dialog: null });

const PROFILES = ['kind', 'ha'] as const;

type Switch = 'addons' | 'bare' | 'cloud' | 'cloudController' | 'nodeAutoscaler' | 'nftables';

/** Options of another cluster. The current one stays among the reader's clusters. */
export default function NewClusterDialog({ isLarge = false }: { readonly isLarge?: boolean }) {
  const session = useSession();
  const [form, setForm] = useState({ ...lastForm, ...(isLarge && SIZES[3]) });
  const [errors, setErrors] = useState<FormErrors>({});
  const element = useRef<HTMLFormElement>(null);
  const change = (changed: Partial<NewClusterForm>): void => {
    const last = { ...Object.assign(lastForm, form, changed) };
    setForm(last);
    // While it is corrected a sentence may go, but none comes.
    const read = readForm(last);
    const now = 'errors' in read ? read.errors : {};
    setErrors((old) => Object.fromEntries(Object.entries(old).filter(([name]) => name in now)));
  };
  const onSubmit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const read = readForm(form);
    if ('errors' in read) {
      setErrors(read.errors);
      const [first] = Object.keys(read.errors);
      element.current?.querySelector<HTMLInputElement>(`[name="${first}"]`)?.focus();
      return;
    }
    const { options, pods } = read;
    const { speed } = session.playback.getState();
    createCluster(session, options, {
      playing: true,
      speed: speedFor(options, speed),
      pods,
    });
    if (pods !== undefined && options.zones !== undefined)
      openView(session, isLargeCluster(options) ? 'machines' : 'fleet');
    close(session);
  };
  const field = (name: Exclude<keyof NewClusterForm, Switch | 'profile' | 'version'>) => ({
    name,
    value: form[name],
    error: errors[name],
    onValue: (value: string) => change({ [name]: value }),
  });
  const check = (name: Switch) => (
    <label className={parts.check}>
      <input
        type="checkbox"
        name={name}
        checked={form[name]}
        onChange={(event) => change({ [name]: event.target.checked })}
      />
      {TEXT[name]}
    </label>
  );
  const size = SIZES.findIndex(
    ({ workers, zones, pods }) => form.workers === workers && form.zones === zones && form.pods === pods,
  );
  return (
    <Dialog title={TEXT.newCluster} closeLabel={TEXT.close} onClose={() => close(session)}>
      <form ref={element} noValidate onSubmit={onSubmit} className={parts.form}>
        <Choice
          label={TEXT.size}
          options={[
            ...SIZES.map(({ workers, pods }) => TEXT.sizeOf(Number(workers), Number(pods))),
            ...(size < 0 ? [TEXT.ownSize] : []),
          ]}
          chosen={size < 0 ? SIZES.length : size}
          onChoose={(at) => change({ ...SIZES[at] })}
        />
        <Field {...field('workers')} label={TEXT.workers} inputMode="numeric" hint={TEXT.workersHint(MOST_WORKERS)} />
        <Field {...field('zones')} label={TEXT.zones} placeholder="a, b, c" hint={TEXT.zonesHint} />
        <Field
          {...field('pods')}
          label={TEXT.pods}
          inputMode="numeric"
          placeholder="0"
          hint={TEXT.podsHint(MOST_PODS)}
        />
        <VersionChoice version={form.version} onChoose={(version) => change({ version })} />
        <Choice
          name="profile"
          label={TEXT.profile}
          options={[TEXT.profiles.kind, TEXT.profiles.ha]}
          values={PROFILES}
          chosen={PROFILES.indexOf(form.profile)}
          onChoose={(at) => change({ profile: PROFILES[at] })}
        />
        {check('cloud')}
        {form.cloud && check('cloudController')}
        {form.cloud && form.addons && check('nodeAutoscaler')}
        <Field
          {...field('controlPlanes')}
          label={TEXT.controlPlanes}
          inputMode="numeric"
          placeholder={form.profile === 'ha' ? '3' : '1'}
          hint={form.cloud ? TEXT.managedHint : TEXT.controlPlanesHint}
        />
        <Field
          {...field('etcdMembers')}
          label={TEXT.etcdMembers}
          inputMode="numeric"
          placeholder={form.profile === 'ha' ? '3' : form.controlPlanes || '1'}
          hint={TEXT.etcdMembersHint}
        />
        <Field {...field('cpu')} label={TEXT.cpuPerNode} />
        <Field {...field('memory')} label={TEXT.memoryPerNode} />
        <Field {...field('seed')} label={TEXT.seed} inputMode="numeric" />
        {check('addons')}
        {check('nftables')}
        {!form.cloud && form.addons && check('bare')}
        <p className={parts.note}>
          <StorageWarning work="run">{TEXT.newClusterNote}</StorageWarning>
        </p>
        <div className={`${parts.buttons} ${parts.stays}`}>
          <Button onClick={() => close(session)}>{TEXT.cancel}</Button>
          <Button type="submit" look="primary">
            {TEXT.create}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
