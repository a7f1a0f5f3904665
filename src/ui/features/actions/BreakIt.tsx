import { useCallback, useSyncExternalStore } from 'react';
import type { ActiveFault } from '../../../model/cluster.ts';
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Selection } from '../../../model/protocol/selection.ts';
import { brokenText } from '../../../words/index.ts';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/icons.tsx';
import { timeLeft } from '../../kit/time-left.ts';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { useFaults, useNow } from '../../session/selectors.ts';
import { selectionId } from '../../session/view.ts';
import { Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { ActionButton } from './ActionButton.tsx';
import { type Action, actionsFor } from './actions.ts';
import styles from './BreakIt.module.css';

/** What can be broken about a thing, and what of it is broken now. */
export function BreakIt({ target }: { readonly target: Selection }) {
  const session = useSession();
  const ids = useFittingActs(target, 'fault');
  const broken = useFaults().filter((fault) => concerns(fault, target));
  const now = useNow(1000);
  if (ids.length === 0 && broken.length === 0) return null;
  return (
    <Section title={TEXT.breakIt}>
      {broken.length > 0 && (
        <ul className={styles.broken} aria-label={TEXT.brokenNow}>
          {broken.map((fault) => (
            <li key={fault.id} className={styles.fault}>
              <Icon name="bolt" size={14} />
              <span className={styles.sentence}>
                {brokenText(fault)} <small>{timeLeft(fault, now)}</small>
              </span>
              <Button small onClick={() => void attempt(session, { act: 'heal', id: fault.id })}>
                {TEXT.heal}
              </Button>
            </li>
          ))}
        </ul>
      )}
      <ActionButtons ids={ids} target={target} danger />
    </Section>
  );
}

function ActionButtons({ ids, target, danger }: { ids: readonly string[]; target: Selection; danger?: boolean }) {
  if (ids.length === 0) return null;
  return (
    <div className={styles.buttons}>
      {ids.map((id) => (
        <ActionButton key={id} id={id} target={target} look={danger && !HEALING.has(id) ? 'danger' : 'outlined'} />
      ))}
    </div>
  );
}

const HEALING = new Set(['power-on', 'reconnect', 'draw-cut', 'break-more']);

/** Ids of the actions that are possible now; the same array until one comes or goes. */
function useFittingActs(target: Selection, group: Action['group']): readonly string[] {
  const session = useSession();
  const id = selectionId(target);
  // biome-ignore lint/correctness/useExhaustiveDependencies: equal selections have equal ids.
  const subscribe = useCallback(
    (listener: () => void) => {
      const stops = [
        ...topicsOf(target).map((topic) => session.mirror.subscribe(topic, listener)),
        session.playback.subscribe(listener),
      ];
      return () => {
        for (const stop of stops) stop();
      };
    },
    [session, id],
  );
  const joined = useSyncExternalStore(subscribe, () =>
    actionsFor(session, target, group)
      .map((action) => action.id)
      .join(' '),
  );
  return joined === '' ? [] : joined.split(' ');
}

function topicsOf(target: Selection): readonly string[] {
  switch (target.type) {
    case 'object': {
      const { kind, name } = splitKey(target.key);
      const topics = ['faults', `object:${target.key}`];
      return kind === 'Node' ? [...topics, `machine:${name}`, `component:kubelet@${name}`] : topics;
    }
    case 'component':
      return ['faults', `component:${target.address}`];
    case 'machine':
      return ['faults', `machine:${target.name}`];
    default:
      return ['faults'];
  }
}

/** Whether a fault was done to this thing. */
function concerns({ fault }: ActiveFault, target: Selection): boolean {
  const targets = [fault.target ?? [], fault.to ?? []].flat();
  switch (target.type) {
    case 'object': {
      const { kind, namespace, name } = splitKey(target.key);
      if (kind === 'Node') return targets.includes(name);
      if (kind === 'Service') return fault.kind === 'cloud-lb-stop' && targets.includes(`${namespace}/${name}`);
      return (
        kind === 'Pod' && targets.some((to) => to === `${namespace}/${name}` || to.startsWith(`${namespace}/${name}/`))
      );
    }
    case 'machine':
      return targets.includes(target.name);
    case 'component': {
      if (targets.includes(target.address)) return true;
      if (componentOf(target.address) === 'cloud') return fault.kind.startsWith('cloud-');
      const own = { 'kubelet-stop': 'kubelet', 'runtime-stop': 'containerd', 'kube-proxy-stop': 'kube-proxy' }[
        fault.kind
      ];
      return own === componentOf(target.address) && targets.includes(hostOf(target.address));
    }
    default:
      return false;
  }
}
